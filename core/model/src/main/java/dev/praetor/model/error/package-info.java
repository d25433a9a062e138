/** Error codes, and their mapping to the error messages on the wire. */
@NullMarked
package dev.praetor.model.error;

import org.jspecify.annotations.NullMarked;
