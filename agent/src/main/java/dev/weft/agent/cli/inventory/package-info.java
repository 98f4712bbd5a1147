/** The commands with which the Ansible role makes a network what an inventory says. */
@NullMarked
package dev.weft.agent.cli.inventory;

import org.jspecify.annotations.NullMarked;
