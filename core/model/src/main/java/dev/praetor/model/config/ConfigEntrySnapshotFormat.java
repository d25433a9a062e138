package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/**
 * The snapshot encoding of a config entry: a write request without operation, datacenter or token (wire-rpc.md section
 * 8.2).
 */
public final class ConfigEntrySnapshotFormat {

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    private ConfigEntrySnapshotFormat() {}

    public static void write(ConfigEntry entry, MsgpackWriter out) {
        ConfigEntryRequestCodec.INSTANCE.writeMsgpack(new ConfigEntryRequest("", "", entry, NO_TOKEN), out);
    }

    /** Writes an entry for a reader of unknown release, which may be Consul 1.15. {@link #read} restores all of it. */
    public static void writePortably(ConfigEntry entry, MsgpackWriter out) {
        ConfigEntryRequestCodec.PORTABLE.writeMsgpack(new ConfigEntryRequest("", "", entry, NO_TOKEN), out);
    }

    /**
     * Reads an entry, and computes its hash if it has none, as in Consul's snapshots.
     *
     * @throws MsgpackException if the input is not a config entry
     */
    public static ConfigEntry read(MsgpackReader in) {
        ConfigEntry entry = ConfigEntryRequestCodec.INSTANCE.readMsgpack(in).entry();
        if (entry == null) {
            throw new MsgpackException("snapshot record contains no config entry");
        }
        return entry.hash() == 0 ? EntryHash.withHash(entry) : entry;
    }
}
