/**
 * gRPC on the server RPC port and the dedicated gRPC ports (wire-grpc.md). This package defines the handler API;
 * {@code http2} implements the transport.
 */
@NullMarked
package dev.praetor.grpc;

import org.jspecify.annotations.NullMarked;
