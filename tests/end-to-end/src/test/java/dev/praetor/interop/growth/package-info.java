/** Checks that no valid request, however large its parts, stops a server with a small heap. */
@NullMarked
package dev.praetor.interop.growth;

import org.jspecify.annotations.NullMarked;
