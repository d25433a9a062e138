/** The annotation processor that generates codecs and builders for records that mirror Go structs. */
@NullMarked
package dev.praetor.codec;

import org.jspecify.annotations.NullMarked;
