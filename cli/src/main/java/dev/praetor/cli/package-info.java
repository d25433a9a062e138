/** The command-line interface: the entry point, command dispatch and terminal I/O. */
@NullMarked
package dev.praetor.cli;

import org.jspecify.annotations.NullMarked;
