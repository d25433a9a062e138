/** The {@code intention} commands. */
@NullMarked
package dev.praetor.cli.command.intention;

import org.jspecify.annotations.NullMarked;
