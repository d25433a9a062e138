/**
 * Streams service health to client agents and serves queries from the resulting views (wire-grpc.md sections 4 and 5).
 */
@NullMarked
package dev.praetor.agent.stream;

import org.jspecify.annotations.NullMarked;
