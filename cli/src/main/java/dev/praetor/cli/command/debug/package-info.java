/** The {@code debug} command. */
@NullMarked
package dev.praetor.cli.command.debug;

import org.jspecify.annotations.NullMarked;
