/** Prepared query storage (semantics.md section 9). */
@NullMarked
package dev.praetor.state.query;

import org.jspecify.annotations.NullMarked;
