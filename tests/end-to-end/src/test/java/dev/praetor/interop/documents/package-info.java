/** Tests that run the commands in the README and {@code docs/} exactly as written. */
@NullMarked
package dev.praetor.interop.documents;

import org.jspecify.annotations.NullMarked;
