/** Runs tasks so that a failure or a deep recursion in one of them affects no other. */
@NullMarked
package dev.praetor.base.task;

import org.jspecify.annotations.NullMarked;
