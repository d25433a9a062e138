/** The gRPC operator service. */
@NullMarked
package dev.praetor.grpc.operator;

import org.jspecify.annotations.NullMarked;
