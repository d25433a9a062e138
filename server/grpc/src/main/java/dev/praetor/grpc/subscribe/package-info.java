/** Streams catalog changes to client agents, which serve queries from the streamed state (wire-grpc.md section 5). */
@NullMarked
package dev.praetor.grpc.subscribe;

import org.jspecify.annotations.NullMarked;
