/** The state machine, which applies log commands and publishes snapshots. */
@NullMarked
package dev.praetor.state.machine;

import org.jspecify.annotations.NullMarked;
