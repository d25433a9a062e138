/** Compiles discovery chains from the state. */
@NullMarked
package dev.praetor.state.chain;

import org.jspecify.annotations.NullMarked;
