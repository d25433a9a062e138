/** Prepared queries (semantics.md section 9). */
@NullMarked
package dev.praetor.model.query;

import org.jspecify.annotations.NullMarked;
