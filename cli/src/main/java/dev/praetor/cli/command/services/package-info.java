/** The {@code services} commands. */
@NullMarked
package dev.praetor.cli.command.services;

import org.jspecify.annotations.NullMarked;
