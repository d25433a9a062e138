/** The {@code acl binding-rule} commands. */
@NullMarked
package dev.praetor.cli.command.acl.binding;

import org.jspecify.annotations.NullMarked;
