/** Access to the kernel through netlink. */
@NullMarked
package dev.weft.agent.os.netlink;

import org.jspecify.annotations.NullMarked;
