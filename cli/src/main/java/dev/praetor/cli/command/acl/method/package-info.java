/** The {@code acl auth-method} commands. */
@NullMarked
package dev.praetor.cli.command.acl.method;

import org.jspecify.annotations.NullMarked;
