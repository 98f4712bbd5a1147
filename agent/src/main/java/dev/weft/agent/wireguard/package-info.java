/** WireGuard's input and output: configuration values and the parser for its dump. */
@NullMarked
package dev.weft.agent.wireguard;

import org.jspecify.annotations.NullMarked;
