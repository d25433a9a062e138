/** The {@code acl role} commands. */
@NullMarked
package dev.praetor.cli.command.acl.role;

import org.jspecify.annotations.NullMarked;
