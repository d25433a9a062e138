/** Limits on the heap memory that requests and responses may use. */
@NullMarked
package dev.praetor.base.memory;

import org.jspecify.annotations.NullMarked;
