package dev.praetor.server;

import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.nio.charset.StandardCharsets;

/** Creates and stores config entries. */
public final class TestEntries {

    /** The fields of a resolver that Consul accepts and 0.7.0 rejects. */
    public static final String SUBSET_TO_PEER =
            "'DefaultSubset': 'v1', 'Subsets': {'v1': {}}, 'Failover': {'*': {'Targets': [{'Peer': 'east'}]}}";

    private TestEntries() {}

    /** Returns an entry with the given JSON members, which use single quotes. */
    public static ConfigEntry entry(String kind, String name, String fields) {
        String json =
                "{'Kind': '%s', 'Name': '%s', %s}".formatted(kind, name, fields).replace('\'', '"');
        return EntryReader.read(JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT));
    }

    /** Returns a state with entries that have passed no validation. */
    public static StateSnapshot stateWith(ConfigEntry... entries) {
        Transaction tables = new Transaction(StateModules.SCHEMA.emptyState().tables());
        tables.begin(1);
        for (ConfigEntry entry : entries) {
            tables.put(ConfigTables.ENTRIES, entry.withHashAndIndex(0, new RaftIndex(1, 1)));
        }
        return StateSnapshot.of(1, 0, 0, tables.freeze());
    }
}
