package dev.praetor.server.feature;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.kv.ApplyKeyCommand;
import dev.praetor.state.kv.KeyTables;

/** A gated feature for tests. Its command stores a key. */
final class Widgets {

    static final Feature FEATURE = new Feature("widgets");

    static final CommandType COMMAND =
            CommandType.of("WIDGET", 100, FEATURE, KVSRequestCodec.INSTANCE, new ApplyKeyCommand(), "fsm.widget");

    private Widgets() {}

    static KVSRequest put(String key) {
        return new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of(key)).build(), TestServer.NO_TOKEN);
    }

    static int count(StateSnapshot state) {
        return state.table(KeyTables.KEYS).rows().size();
    }
}
