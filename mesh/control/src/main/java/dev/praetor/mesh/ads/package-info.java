/** Envoy's aggregated discovery service, in its incremental (delta) form. */
@NullMarked
package dev.praetor.mesh.ads;

import org.jspecify.annotations.NullMarked;
