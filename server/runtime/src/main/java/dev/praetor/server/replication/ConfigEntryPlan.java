package dev.praetor.server.replication;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntryBuilder;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders one round's deletions and writes of config entries so that each passes validation.
 *
 * <p>The primary validated every step, but a round sees only the final result of many. Some results cannot be reached
 * by changing one entry at a time: both targets of a splitter must switch their protocol together, for example. The plan
 * tries the changes on a private copy of the state, and puts those that no order can apply into one batch.
 */
final class ConfigEntryPlan {

    /** These kinds are written first, in this order, because other kinds are validated against them. */
    private static final List<EntryKind> FIRST = List.of(
            EntryKind.PROXY_DEFAULTS,
            EntryKind.SERVICE_DEFAULTS,
            EntryKind.JWT_PROVIDER,
            EntryKind.SERVICE_RESOLVER,
            EntryKind.SERVICE_SPLITTER,
            EntryKind.SERVICE_ROUTER);

    private static final Comparator<ConfigEntry> ORDER = Comparator.comparingInt(ConfigEntryPlan::writeOrder);

    /** A larger round is not tried first. The next round finds the changes that were rejected. */
    private static final int MAX_TRIED = 2 * ConfigBatchRequest.MAX_ENTRIES;

    private record Change(ConfigEntry entry, boolean deletes) {

        boolean tryOn(TrialState trial) {
            return trial.apply(command()).isEmpty();
        }

        boolean isPermissive() {
            String mode = switch (entry) {
                case ServiceConfigEntry service -> service.mutualTlsMode();
                case ProxyConfigEntry proxies -> proxies.mutualTlsMode();
                default -> "";
            };
            return !deletes && mode.equals("permissive");
        }

        Command command() {
            String operation = deletes ? ConfigEntryRequest.DELETE : ConfigEntryRequest.UPSERT;
            return new Command(
                    MessageType.CONFIG_ENTRY, new ConfigEntryRequest("", operation, entry, Responses.NO_TOKEN));
        }
    }

    private ConfigEntryPlan() {}

    private static int writeOrder(ConfigEntry entry) {
        int position = FIRST.indexOf(EntryKind.of(entry));
        return position < 0 ? FIRST.size() : position;
    }

    /** Changes that remain invalid come last, so that their errors are reported without holding up the others. */
    static List<Command> commands(StateSnapshot state, List<ConfigEntry> deleted, List<ConfigEntry> written) {
        List<Change> remaining = new ArrayList<>();
        deleted.stream().sorted(ORDER.reversed()).forEach(entry -> remaining.add(new Change(entry, true)));
        written.stream().sorted(ORDER).forEach(entry -> remaining.add(new Change(entry, false)));
        MeshConfigEntry mesh = finalMesh(state, deleted, written);
        if (remaining.size() > MAX_TRIED) {
            return untried(remaining, mesh);
        }
        List<Command> commands = new ArrayList<>();
        TrialState trial = TrialState.of(state);
        moveValid(trial, remaining, commands);
        boolean permissive = remaining.stream().anyMatch(Change::isPermissive);
        if (permissive) {
            Change allow = allowPermissive(mesh);
            allow.tryOn(trial);
            commands.add(allow.command());
            moveValid(trial, remaining, commands);
        }
        ConfigBatchRequest batch = tryTogether(trial, remaining);
        if (batch != null) {
            commands.add(new Command(ConfigEntryStateModule.CONFIG_BATCH, batch));
            remaining.removeIf(change -> !change.deletes());
            moveValid(trial, remaining, commands);
        }
        if (permissive) {
            commands.add(restore(mesh).command());
        }
        remaining.forEach(change -> commands.add(change.command()));
        return commands;
    }

    /**
     * Returns the commands for a round that is too large to try first. Permissive mutual TLS is allowed temporarily if
     * an entry needs it.
     */
    private static List<Command> untried(List<Change> changes, @Nullable MeshConfigEntry mesh) {
        List<Change> ordered = new ArrayList<>();
        boolean allowed = false;
        for (Change change : changes) {
            if (!allowed && change.isPermissive()) {
                ordered.add(allowPermissive(mesh));
                allowed = true;
            }
            ordered.add(change);
        }
        if (allowed) {
            ordered.add(restore(mesh));
        }
        return ordered.stream().map(Change::command).toList();
    }

    /**
     * Returns a change that allows permissive mutual TLS for the rest of the round. The primary's mesh entry allowed it
     * when the service turned it on, but may have forbidden it since. Clients cannot exploit this, because they write
     * config entries only in the primary.
     */
    private static Change allowPermissive(@Nullable MeshConfigEntry mesh) {
        MeshConfigEntryBuilder builder =
                mesh == null ? new MeshConfigEntryBuilder() : MeshConfigEntryBuilder.from(mesh);
        return new Change(
                EntryHash.withHash(
                        builder.allowEnablingPermissiveMutualTls(true).build()),
                false);
    }

    /** Returns the change that undoes {@link #allowPermissive}. */
    private static Change restore(@Nullable MeshConfigEntry mesh) {
        return mesh == null ? new Change(allowPermissive(null).entry(), true) : new Change(mesh, false);
    }

    private static @Nullable MeshConfigEntry finalMesh(
            StateSnapshot state, List<ConfigEntry> deleted, List<ConfigEntry> written) {
        ConfigEntry stored = ConfigTables.lookup(state).find(MeshConfigEntry.KIND, MeshConfigEntry.KIND);
        return Stream.concat(written.stream(), Stream.ofNullable(stored).filter(entry -> !deleted.contains(entry)))
                .filter(MeshConfigEntry.class::isInstance)
                .map(MeshConfigEntry.class::cast)
                .findFirst()
                .orElse(null);
    }

    /** Moves every change that is valid on its own to the commands, until no further one becomes valid. */
    private static void moveValid(TrialState trial, List<Change> remaining, List<Command> commands) {
        for (int before = 0; before != remaining.size(); ) {
            before = remaining.size();
            for (Iterator<Change> changes = remaining.iterator(); changes.hasNext(); ) {
                Change change = changes.next();
                if (change.tryOn(trial)) {
                    commands.add(change.command());
                    changes.remove();
                }
            }
        }
    }

    /** Returns a batch that makes the changes at once, or null if there is no valid one. */
    private static @Nullable ConfigBatchRequest tryTogether(TrialState trial, List<Change> changes) {
        List<ConfigEntry> entries = changes.stream()
                .flatMap(change -> change.deletes() ? blank(change.entry()).stream() : Stream.of(change.entry()))
                .toList();
        ConfigBatchRequest batch = ConfigBatchRequest.command(
                entries.stream().map(ConfigBatchRequest::upsert).toList());
        return !entries.isEmpty() && batch.exceededLimit() == null && trial.writeAll(entries) == null ? batch : null;
    }

    /**
     * A batch cannot delete. It writes an entry without settings instead, which has the same effect and can then be
     * deleted on its own.
     */
    private static Optional<ConfigEntry> blank(ConfigEntry entry) {
        return switch (EntryKind.of(entry)) {
            case PROXY_DEFAULTS, SERVICE_DEFAULTS, SERVICE_RESOLVER, SERVICE_ROUTER ->
                Optional.of(EntryReader.read(Map.of("Kind", entry.kind(), "Name", entry.name())));
            default -> Optional.empty();
        };
    }
}
