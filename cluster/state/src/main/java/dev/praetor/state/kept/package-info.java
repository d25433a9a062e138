/** Snapshot records of unimplemented features, preserved verbatim. */
@NullMarked
package dev.praetor.state.kept;

import org.jspecify.annotations.NullMarked;
