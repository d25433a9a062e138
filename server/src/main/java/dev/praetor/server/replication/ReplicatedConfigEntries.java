package dev.praetor.server.replication;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Names;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Replicates config entries, except exported services. Lists contain the full entries.
 *
 * @param datacenter the primary datacenter
 * @param state the local state, used to find entries to delete
 */
record ReplicatedConfigEntries(String datacenter, Supplier<StateSnapshot> state)
        implements ReplicatedKind<ConfigEntry, ConfigEntry> {

    private static final List<String> KINDS = EntryKind.names().stream()
            .filter(kind -> !kind.equals(EntryKind.EXPORTED_SERVICES.text()))
            .toList();

    /** These kinds are written first, in this order, because other kinds are validated against them. */
    private static final List<EntryKind> FIRST = List.of(
            EntryKind.PROXY_DEFAULTS,
            EntryKind.SERVICE_DEFAULTS,
            EntryKind.JWT_PROVIDER,
            EntryKind.SERVICE_RESOLVER,
            EntryKind.SERVICE_SPLITTER,
            EntryKind.SERVICE_ROUTER);

    private static final Comparator<ConfigEntry> ORDER = Comparator.comparingInt(ReplicatedConfigEntries::writeOrder);

    private static int writeOrder(ConfigEntry entry) {
        int position = FIRST.indexOf(EntryKind.of(entry));
        return position < 0 ? FIRST.size() : position;
    }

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
    public List<Command> removals(List<String> keys) {
        Set<String> removedKeys = new HashSet<>(keys);
        return replicas(state.get()).stream()
                .filter(entry -> removedKeys.contains(key(entry)))
                .sorted(ORDER.reversed())
                .map(entry -> command(ConfigEntryRequest.DELETE, entry))
                .toList();
    }

    @Override
    public List<Command> writes(List<ConfigEntry> entries) {
        List<ConfigEntry> single = new ArrayList<>(entries);
        single.sort(ORDER);
        List<ConfigEntry> together = validOnlyTogether(single);
        single.removeAll(together);
        List<Command> commands = new ArrayList<>();
        single.forEach(entry -> commands.add(command(ConfigEntryRequest.UPSERT, entry)));
        if (!together.isEmpty()) {
            commands.add(new Command(ConfigEntryStateModule.CONFIG_BATCH, batch(together)));
        }
        return commands;
    }

    /**
     * Returns the entries that no order of single writes can apply, as after an atomic write in the primary datacenter.
     * A batch is a gated command, so it is used for nothing else. A large round tries single writes first, and the next
     * round finds those that failed.
     */
    private List<ConfigEntry> validOnlyTogether(List<ConfigEntry> entries) {
        if (entries.size() < 2 || entries.size() > 2 * ConfigBatchRequest.MAX_ENTRIES) {
            return List.of();
        }
        TrialState trial = new TrialState(state.get());
        List<ConfigEntry> remaining = entries;
        for (int before = 0; before != remaining.size(); ) {
            before = remaining.size();
            remaining = remaining.stream().filter(entry -> !trial.write(entry)).toList();
        }
        return batch(remaining).exceededLimit() == null && trial.writeAll(remaining) == null ? remaining : List.of();
    }

    private static ConfigBatchRequest batch(List<ConfigEntry> entries) {
        return ConfigBatchRequest.command(
                entries.stream().map(ConfigBatchRequest::upsert).toList());
    }

    /** Each command holds a single, usually small, entry. */
    @Override
    public int maxInFlight() {
        return 64;
    }

    private static Command command(String operation, ConfigEntry entry) {
        return new Command(MessageType.CONFIG_ENTRY, new ConfigEntryRequest("", operation, entry, Responses.NO_TOKEN));
    }
}
