/** Requests and responses of the explain API. */
@NullMarked
package dev.praetor.model.explain;

import org.jspecify.annotations.NullMarked;
