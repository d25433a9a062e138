/** The clusters, endpoints, routes and listeners through which a sidecar reaches its upstreams. */
@NullMarked
package dev.praetor.envoy.outbound;

import org.jspecify.annotations.NullMarked;
