/**
 * A linearizability checker: histories of concurrent operations, sequential models and the search for a valid order.
 */
@NullMarked
package dev.praetor.interop.fault.check;

import org.jspecify.annotations.NullMarked;
