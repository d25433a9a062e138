/** Locks, sessions and leader election. */
@NullMarked
package dev.praetor.client.locks;

import org.jspecify.annotations.NullMarked;
