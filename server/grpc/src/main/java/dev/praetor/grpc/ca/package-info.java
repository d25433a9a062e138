/** The gRPC service of the mesh CA. */
@NullMarked
package dev.praetor.grpc.ca;

import org.jspecify.annotations.NullMarked;
