/** The {@code catalog} commands. */
@NullMarked
package dev.praetor.cli.command.catalog;

import org.jspecify.annotations.NullMarked;
