package dev.praetor.server.replication;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an object that replication compares.
 *
 * @param key identifies the object in both datacenters
 * @param content equal for equal objects; {@code null} if the object has no hash
 * @param index the modify index in the datacenter it was read from
 */
public record Entry(
        String key, @Nullable Bytes content, @Unsigned long index) {}
