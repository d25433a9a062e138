/** Agent startup and shutdown: the banner, files, listeners and signals. */
@NullMarked
package dev.praetor.agent.start;

import org.jspecify.annotations.NullMarked;
