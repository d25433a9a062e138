/**
 * Exact equivalents of the parsing and formatting in Go's standard library: durations, quoting, numbers, times, URLs.
 */
@NullMarked
package dev.praetor.base.go;

import org.jspecify.annotations.NullMarked;
