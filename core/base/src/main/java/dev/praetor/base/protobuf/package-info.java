/** The protobuf wire format, without schemas. */
@NullMarked
package dev.praetor.base.protobuf;

import org.jspecify.annotations.NullMarked;
