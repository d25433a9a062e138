package dev.praetor.server.watch;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Unsigned;

/** Builds response metadata from this server's current knowledge of the leader. Thread-safe. */
@FunctionalInterface
public interface MetaSource {

    QueryMeta meta(@Unsigned long index);
}
