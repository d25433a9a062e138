/** Child processes and signal handling. */
@NullMarked
package dev.praetor.cli.process;

import org.jspecify.annotations.NullMarked;
