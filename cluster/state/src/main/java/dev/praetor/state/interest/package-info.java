/** Query dependencies and change matching. */
@NullMarked
package dev.praetor.state.interest;

import org.jspecify.annotations.NullMarked;
