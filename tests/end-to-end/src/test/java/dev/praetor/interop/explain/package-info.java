/** Tests of Praetor's search and explain endpoints. */
@NullMarked
package dev.praetor.interop.explain;

import org.jspecify.annotations.NullMarked;
