/** Measures agents and chats in a lab. */
@NullMarked
package dev.weft.bench.lab;

import org.jspecify.annotations.NullMarked;
