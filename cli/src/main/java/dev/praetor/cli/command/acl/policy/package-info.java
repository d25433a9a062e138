/** The {@code acl policy} commands. */
@NullMarked
package dev.praetor.cli.command.acl.policy;

import org.jspecify.annotations.NullMarked;
