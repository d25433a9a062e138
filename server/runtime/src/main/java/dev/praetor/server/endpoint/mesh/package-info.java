/** Virtual IPs, intention upstreams and the service topology. */
@NullMarked
package dev.praetor.server.endpoint.mesh;

import org.jspecify.annotations.NullMarked;
