/** The standard health service, {@code grpc.health.v1.Health}, for load balancers and orchestrators. */
@NullMarked
package dev.praetor.grpc.health;

import org.jspecify.annotations.NullMarked;
