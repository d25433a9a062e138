/** The HTTP/2 transport for gRPC (wire-grpc.md section 3). */
@NullMarked
package dev.praetor.grpc.http2;

import org.jspecify.annotations.NullMarked;
