/** The {@code acl token} commands. */
@NullMarked
package dev.praetor.cli.command.acl.token;

import org.jspecify.annotations.NullMarked;
