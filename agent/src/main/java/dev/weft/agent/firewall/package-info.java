/**
 * Reads the rules of other programs' firewalls, tells what they drop of Weft's traffic, and knows how each is changed.
 */
@NullMarked
package dev.weft.agent.firewall;

import org.jspecify.annotations.NullMarked;
