/** The {@code kv} commands. */
@NullMarked
package dev.praetor.cli.command.kv;

import org.jspecify.annotations.NullMarked;
