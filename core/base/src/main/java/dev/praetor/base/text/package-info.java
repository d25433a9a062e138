/** Encodings of, and positions in, text that users provide. */
@NullMarked
package dev.praetor.base.text;

import org.jspecify.annotations.NullMarked;
