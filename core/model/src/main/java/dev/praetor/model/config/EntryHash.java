package dev.praetor.model.config;

import dev.praetor.base.Digests;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.nio.ByteBuffer;

/**
 * Hashes the user-supplied content of an entry, so that replication can detect changes. Secondary datacenters only
 * compare it with their replica's hash, so it need not match Consul's.
 */
public final class EntryHash {

    private static final RaftIndex NONE = new RaftIndex(0, 0);

    private EntryHash() {}

    /** Returns the entry with its hash set. */
    public static ConfigEntry withHash(ConfigEntry entry) {
        return entry.withHashAndIndex(hash(entry), entry.raftIndex());
    }

    private static @Unsigned long hash(ConfigEntry entry) {
        ConfigEntry content = entry instanceof ControlledEntry controlled ? controlled.withStatusOf(null) : entry;
        byte[] encoded = MsgpackWriter.encode(content.withHashAndIndex(0, NONE), AnyEntryCodec.INSTANCE);
        return ByteBuffer.wrap(Digests.sha256().digest(encoded)).getLong();
    }
}
