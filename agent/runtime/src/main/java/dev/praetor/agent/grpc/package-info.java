/** The gRPC ports of the agent (wire-grpc.md section 2). */
@NullMarked
package dev.praetor.agent.grpc;

import org.jspecify.annotations.NullMarked;
