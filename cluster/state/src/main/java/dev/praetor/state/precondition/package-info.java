/** The facts that a write relies on, and those that a command can change. */
@NullMarked
package dev.praetor.state.precondition;

import org.jspecify.annotations.NullMarked;
