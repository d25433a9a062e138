/** Autopilot removes failed servers and promotes new servers to voters once they are stable (semantics.md 14.5). */
@NullMarked
package dev.praetor.server.autopilot;

import org.jspecify.annotations.NullMarked;
