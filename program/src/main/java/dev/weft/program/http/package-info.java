/** HTTP support shared by both programs: problems, request bodies, resumable events and pages. */
@NullMarked
package dev.weft.program.http;

import org.jspecify.annotations.NullMarked;
