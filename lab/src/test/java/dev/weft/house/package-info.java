/**
 * The project's architecture rules as tests: allowed package dependencies, and which classes may have the side effects
 * that cores must avoid.
 */
@NullMarked
package dev.weft.house;

import org.jspecify.annotations.NullMarked;
