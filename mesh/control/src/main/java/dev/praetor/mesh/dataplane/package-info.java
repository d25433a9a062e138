/** The gRPC service that consul-dataplane calls before it starts Envoy. */
@NullMarked
package dev.praetor.mesh.dataplane;

import org.jspecify.annotations.NullMarked;
