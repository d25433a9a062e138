/** Runs users' programs: script checks, watch handlers and the child commands of the CLI. */
@NullMarked
package dev.praetor.base.process;

import org.jspecify.annotations.NullMarked;
