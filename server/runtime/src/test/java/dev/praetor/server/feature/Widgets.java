package dev.praetor.server.feature;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.kv.ApplyKeyCommand;
import dev.praetor.state.kv.KeyTables;
import java.util.List;

/** A command of the newest cluster version, for tests. It stores a key. */
final class Widgets {

    /** The version before the newest, which the previous release would have after a new one is added. */
    static final ClusterVersion PREVIOUS = List.of(ClusterVersion.values()).get(ClusterVersion.values().length - 2);

    static final CommandType COMMAND = CommandType.of(
            "WIDGET", 100, ClusterVersion.NEWEST, KVSRequestCodec.INSTANCE, new ApplyKeyCommand(), "fsm.widget");

    private Widgets() {}

    static KVSRequest put(String key) {
        return new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of(key)).build(), TestServer.NO_TOKEN);
    }

    static int count(StateSnapshot state) {
        return state.table(KeyTables.KEYS).rows().size();
    }
}
