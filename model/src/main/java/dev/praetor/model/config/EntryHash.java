package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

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
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(encoded))
                    .getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
