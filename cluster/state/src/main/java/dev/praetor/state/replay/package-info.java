/**
 * Applies commands from Consul's log with the outcome that they have in Consul. The design note is in
 * {@code dev.praetor.migration.replay}.
 */
@NullMarked
package dev.praetor.state.replay;

import org.jspecify.annotations.NullMarked;
