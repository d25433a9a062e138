/** The {@code config} commands, which manage config entries. */
@NullMarked
package dev.praetor.cli.command.config;

import org.jspecify.annotations.NullMarked;
