package dev.praetor.server.replication;

import dev.praetor.model.wire.Unsigned;
import java.util.List;

/**
 * All objects of one kind, as listed by the primary datacenter.
 *
 * @param index the index of the list, for the next blocking query
 */
public record Listing<S>(List<S> objects, @Unsigned long index) {}
