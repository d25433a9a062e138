/**
 * Intention requests and responses. Intentions are stored as {@code service-intentions} config entries, one per
 * destination (semantics.md row 12.6).
 */
@NullMarked
package dev.praetor.model.intention;

import org.jspecify.annotations.NullMarked;
