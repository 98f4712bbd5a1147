/** Value types for this machine's network: interfaces, addresses, routes and rules. */
@NullMarked
package dev.weft.agent.os.network;

import org.jspecify.annotations.NullMarked;
