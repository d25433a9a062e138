/** End-to-end tests of the history journal. */
@NullMarked
package dev.praetor.interop.history;

import org.jspecify.annotations.NullMarked;
