/** The cluster CA, join tokens and enrolled nodes. */
@NullMarked
package dev.praetor.state.join;

import org.jspecify.annotations.NullMarked;
