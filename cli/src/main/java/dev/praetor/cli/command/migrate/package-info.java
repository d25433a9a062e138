/** The {@code migrate} commands. */
@NullMarked
package dev.praetor.cli.command.migrate;

import org.jspecify.annotations.NullMarked;
