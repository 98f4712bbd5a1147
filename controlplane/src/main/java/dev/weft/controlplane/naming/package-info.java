/** What the owners decide about names: the network's own domain, aliases and DNS servers. */
@NullMarked
package dev.weft.controlplane.naming;

import org.jspecify.annotations.NullMarked;
