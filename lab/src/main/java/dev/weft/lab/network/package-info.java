/** The network between a lab's nodes: namespaces, links and injected faults. */
@NullMarked
package dev.weft.lab.network;

import org.jspecify.annotations.NullMarked;
