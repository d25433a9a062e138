/** Deterministic in-memory consensus, for the dev agent, embedded servers and simulations. */
@NullMarked
package dev.praetor.consensus.local;

import org.jspecify.annotations.NullMarked;
