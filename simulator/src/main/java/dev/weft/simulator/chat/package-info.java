/** Simulates many chats in virtual time, injects faults, and checks what each chat shows. */
@NullMarked
package dev.weft.simulator.chat;

import org.jspecify.annotations.NullMarked;
