/** Wire encodings: annotations that describe Go structs, and the runtime for the generated codecs. */
@NullMarked
package dev.praetor.model.wire;

import org.jspecify.annotations.NullMarked;
