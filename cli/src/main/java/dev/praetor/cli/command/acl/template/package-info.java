/** The {@code acl templated-policy} commands. */
@NullMarked
package dev.praetor.cli.command.acl.template;

import org.jspecify.annotations.NullMarked;
