/** Envoy's protobuf types, and conversion between their wire format and trees in the shape of Envoy's JSON. */
@NullMarked
package dev.praetor.envoy.type;

import org.jspecify.annotations.NullMarked;
