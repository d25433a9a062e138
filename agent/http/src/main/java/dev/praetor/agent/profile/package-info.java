/** Serves JVM profiles under {@code /debug/pprof/}, in the formats that Go's tools read. */
@NullMarked
package dev.praetor.agent.profile;

import org.jspecify.annotations.NullMarked;
