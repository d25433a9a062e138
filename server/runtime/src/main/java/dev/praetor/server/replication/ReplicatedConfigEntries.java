package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.Names;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replicates config entries, except exported services. Lists contain the full entries.
 *
 * @param datacenter the primary datacenter
 * @param state the local state, used to find entries to delete
 */
record ReplicatedConfigEntries(String datacenter, Supplier<StateSnapshot> state)
        implements ReplicatedKind<ConfigEntry, ConfigEntry> {

    private static final String ALL_DESTINATIONS = ServiceIntentionsConfigEntry.KIND + "/" + Intentions.ALL;
    private static final List<String> KINDS = EntryKind.names().stream()
            .filter(kind -> !kind.equals(EntryKind.EXPORTED_SERVICES.text()))
            .toList();

    @Override
    public String name() {
        return "config entry";
    }

    @Override
    public String metric() {
        return "config-entries";
    }

    @Override
    public Reply<Listing<ConfigEntry>> list(Primary primary, QueryOptions options) {
        return primary.call(ConfigMethods.LIST_ALL, new ConfigEntryListAllRequest(KINDS, datacenter, options))
                .map(response -> {
                    if (response.meta().resultsFilteredByAcls()) {
                        throw new RpcException("the replication token lacks permission to read all config entries");
                    }
                    return new Listing<>(response.entries(), response.meta().index());
                });
    }

    @Override
    public Entry entry(ConfigEntry entry) {
        return new Entry(
                key(entry),
                entry.hash() == 0
                        ? null
                        : Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                                .putLong(entry.hash())
                                .array()),
                entry.raftIndex().modifyIndex());
    }

    private static String key(ConfigEntry entry) {
        return entry.kind() + "/" + Names.lower(entry.name());
    }

    private static String kindOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    private static String nameOf(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    private static List<ConfigEntry> replicas(StateSnapshot state) {
        return AclRows.all(state, ConfigTables.ENTRIES).stream()
                .filter(entry -> KINDS.contains(entry.kind()))
                .toList();
    }

    @Override
    public List<Entry> localEntries(StateSnapshot snapshot) {
        return replicas(snapshot).stream().map(this::entry).toList();
    }

    @Override
    public Reply<List<ConfigEntry>> fetch(Primary primary, List<ConfigEntry> listed, QueryOptions options) {
        return Reply.of(listed);
    }

    @Override
    public Entry fetchedEntry(ConfigEntry entry) {
        return entry(entry);
    }

    @Override
    public List<Command> commands(List<String> removed, List<ConfigEntry> written) {
        StateSnapshot current = state.get();

        List<ConfigEntry> deleted = removed.stream()
                .map(key -> FindEntries.get(current, kindOf(key), nameOf(key)))
                .filter(Objects::nonNull)
                .toList();
        return ConfigEntryPlan.commands(current, deleted, written);
    }

    @Override
    public Subject subject(String key) {
        ConfigEntry stored = FindEntries.get(state.get(), kindOf(key), nameOf(key));
        return Subject.configEntry(kindOf(key), stored == null ? nameOf(key) : stored.name());
    }

    /** The intentions of one destination override those for all, so the latter must not allow more without them. */
    @Override
    public boolean needsGuards(StateSnapshot snapshot, String key, @Nullable ConfigEntry written) {
        if (!key.equals(ALL_DESTINATIONS)) {
            return false;
        }
        ConfigEntry stored = FindEntries.get(snapshot, kindOf(key), nameOf(key));
        return !sources(stored, false).containsAll(sources(written, false))
                || !sources(written, true).containsAll(sources(stored, true));
    }

    private static Set<List<String>> sources(@Nullable ConfigEntry entry, boolean denied) {
        return entry instanceof ServiceIntentionsConfigEntry intentions
                ? orEmpty(intentions.sources()).stream()
                        .filter(source -> source.action().equals("deny") == denied)
                        .map(source -> List.of(source.name(), source.peer(), source.samenessGroup()))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public boolean isGuard(String key) {
        return kindOf(key).equals(ServiceIntentionsConfigEntry.KIND) && !key.equals(ALL_DESTINATIONS);
    }

    /** Each command holds a single, usually small, entry. */
    @Override
    public int maxInFlight() {
        return 64;
    }
}
