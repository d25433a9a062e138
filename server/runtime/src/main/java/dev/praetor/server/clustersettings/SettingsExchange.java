package dev.praetor.server.clustersettings;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.protocol.SettingsMethods;
import dev.praetor.protocol.settings.LocalSettings;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.settings.SettingsTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings one version of this server's configuration to the leader, and stores the files of others. Thread-safe. */
final class SettingsExchange {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ServerContext context;
    private final LocalSettings local;
    private final SettingsOffer own;

    SettingsExchange(ServerContext context, LocalSettings local) {
        this.context = context;
        this.local = local;
        own = new SettingsOffer(
                new SettingsFile(context.settings().nodeId(), local.installation(), local.file()),
                UUID.randomUUID().toString());
    }

    LocalSettings local() {
        return local;
    }

    SettingsFile file() {
        return own.file();
    }

    /** Returns the cluster's settings, including an edit on this server that is not stored yet. */
    StoredSettings settings(SettingsState state) {
        return state.with(own.file(), local::isExported);
    }

    /** Stores this server's file, or sends it to the leader, unless the state reflects it. */
    Reply<Boolean> synchronize(SettingsState state) {
        Leadership leadership = context.consensus().leadership();
        if (leadership.leading()) {
            return store(state, settings(state), own.file().server());
        }
        boolean known = state.storedOrNone().files().contains(own.file())
                || state.updateTo(settings(state), local::isExported) == null;
        if (known || leadership.leaderId().isEmpty()) {
            return Reply.of(false);
        }
        return context.peers().call(leadership.leaderId(), SettingsMethods.OFFER, own, TIMEOUT);
    }

    /** Returns whether this server has made an offer. */
    boolean confirms(SettingsOffer offer) {
        return own.matches(offer);
    }

    /** Stores an offer once its server has confirmed it. The leader's file comes first, so it wins the first merge. */
    Reply<Boolean> accept(SettingsOffer offer, Supplier<SettingsState> states) {
        SettingsFile file = offer.file();
        if (!admits(file)) {
            return Reply.of(false);
        }
        // Reading the state first makes the update fail if a newer file of that server overtakes this one.
        SettingsState state = states.get();
        return context.peers()
                .confirm(SettingsMethods.CONFIRM, offer, TIMEOUT)
                .then(confirmed -> confirmed
                        ? store(state, SettingsMerge.merge(settings(state), file), file.server())
                        : Reply.of(false));
    }

    /** Like {@link #accept}, but the offer replaces all settings. */
    Reply<Boolean> acceptAdoption(SettingsOffer offer, Supplier<SettingsState> states) {
        if (!admits(offer.file())) {
            return Reply.of(false);
        }
        SettingsState state = states.get();
        return context.peers()
                .confirm(SettingsMethods.CONFIRM_ADOPTION, offer, TIMEOUT)
                .then(confirmed -> confirmed ? adopt(state, offer.file()) : Reply.of(false));
    }

    /** Replaces all settings with those of a server's file. Call it on the leader. */
    Reply<Boolean> adopt(SettingsState state, SettingsFile file) {
        return store(state, SettingsMerge.adopt(settings(state), file), file.server());
    }

    /** Returns whether the stored settings are exactly those of this server's file. */
    boolean isAdopted(SettingsState state) {
        return state.updateTo(SettingsMerge.adopt(settings(state), own.file()), local::isExported) == null;
    }

    private boolean admits(SettingsFile file) {
        return context.consensus().leadership().leading()
                && peers().contains(file.server())
                && file.bytes() <= SettingsFile.MAX_BYTES;
    }

    private Reply<Boolean> store(SettingsState state, StoredSettings merged, String source) {
        SettingsUpdate update = state.updateTo(SettingsMerge.retain(merged, peers()), local::isExported);
        if (update == null) {
            return Reply.of(false);
        }
        return context.proposals()
                .propose(SettingsStateModule.UPDATE_SETTINGS, update, "")
                .map(applied -> {
                    boolean stored = Objects.equals(applied.result(), true);
                    if (stored) {
                        logChanges(update, source);
                        logOverridden(update);
                        logNotRestored(update);
                    }
                    return stored;
                });
    }

    private void logChanges(SettingsUpdate update, String source) {
        Map<String, String> before = update.previous().values();
        Map<String, String> after = update.settings().values();
        Set<String> changed = new TreeSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        if (!changed.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("settings", String.join(", ", changed))
                    .addKeyValue("server", context.nodeNames().apply(source))
                    .log("Changed the cluster's settings");
        }
    }

    /**
     * Warns about a server whose files differ from the cluster's settings. An operator who changes a setting by
     * replacing servers would otherwise assume that the new value applies.
     */
    private void logOverridden(SettingsUpdate update) {
        for (SettingsFile file : update.settings().files()) {
            if (!update.previous().files().contains(file)) {
                List<String> differing =
                        new ArrayList<>(file.overriddenBy(update.settings().values()));
                List<String> removed = differing.stream()
                        .filter(update.settings().removals()::containsKey)
                        .toList();
                differing.removeAll(removed);
                warn(file, differing, "differ from the cluster's settings, which still apply");
                warn(file, removed, "have settings that were removed from the cluster and stay removed");
            }
        }
    }

    private void warn(SettingsFile file, List<String> names, String problem) {
        if (!names.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("settings", String.join(", ", names))
                    .addKeyValue("server", context.nodeNames().apply(file.server()))
                    .log("A server's files " + problem
                            + "; to replace all the cluster's settings with that server's, run praetor reload"
                            + " -adopt there");
        }
    }

    private static void logNotRestored(SettingsUpdate update) {
        List<String> names = update.settings().notRestored().stream()
                .filter(SettingsTable.parseExport(update.previousExport())::containsKey)
                .toList();
        if (!names.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("settings", String.join(", ", names))
                    .log("A restored snapshot had settings that were removed from the cluster and stay removed; to use"
                            + " them, add them to a server's files and reload");
        }
    }

    private List<String> peers() {
        return context.consensus().members().stream().map(Member::id).toList();
    }
}
