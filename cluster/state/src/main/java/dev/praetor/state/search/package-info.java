/** Paginated text search over the whole state. */
@NullMarked
package dev.praetor.state.search;

import org.jspecify.annotations.NullMarked;
