/** Starts every child process: script checks, watch handlers, the child commands of the CLI and the system's tools. */
@NullMarked
package dev.praetor.base.process;

import org.jspecify.annotations.NullMarked;
