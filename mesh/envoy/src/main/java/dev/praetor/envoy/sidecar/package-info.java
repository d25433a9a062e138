/** Assembles the resources of a sidecar proxy. */
@NullMarked
package dev.praetor.envoy.sidecar;

import org.jspecify.annotations.NullMarked;
