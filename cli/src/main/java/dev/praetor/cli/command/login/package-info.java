/** The {@code login} and {@code logout} commands. */
@NullMarked
package dev.praetor.cli.command.login;

import org.jspecify.annotations.NullMarked;
