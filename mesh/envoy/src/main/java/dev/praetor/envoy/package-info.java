/** Envoy configuration for sidecar proxies, as pure functions of mesh data. */
@NullMarked
package dev.praetor.envoy;

import org.jspecify.annotations.NullMarked;
