/** The resources of API, ingress, mesh and terminating gateways. */
@NullMarked
package dev.praetor.envoy.gateway;

import org.jspecify.annotations.NullMarked;
