/** The {@code watch} command. */
@NullMarked
package dev.praetor.cli.command.watch;

import org.jspecify.annotations.NullMarked;
