/** Service discovery for gRPC channels through a Praetor or Consul cluster. */
@NullMarked
package dev.praetor.client.grpc;

import org.jspecify.annotations.NullMarked;
