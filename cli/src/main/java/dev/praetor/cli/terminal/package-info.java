/** The standard streams and environment of a command. */
@NullMarked
package dev.praetor.cli.terminal;

import org.jspecify.annotations.NullMarked;
