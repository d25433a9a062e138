package dev.praetor.server.clustersettings;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.protocol.SettingsMethods;
import dev.praetor.protocol.settings.LocalSettings;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerCalls;
import dev.praetor.state.settings.SettingsStateModule;
import java.time.Duration;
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
    private final PeerCalls calls;

    SettingsExchange(ServerContext context, LocalSettings local) {
        this.context = context;
        this.local = local;
        calls = new PeerCalls(context.consensus(), context.tools().links());
        own = new SettingsOffer(
                new SettingsFile(context.settings().nodeId(), local.installation(), local.file()),
                UUID.randomUUID().toString());
    }

    LocalSettings local() {
        return local;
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
        // An older leader would log an error for each attempt.
        return context.features()
                .require(Feature.SETTINGS)
                .then(_ -> calls.call(leadership.leaderId(), SettingsMethods.OFFER, own, TIMEOUT));
    }

    /** Returns whether this server has made an offer. */
    boolean confirms(SettingsOffer offer) {
        return own.matches(offer);
    }

    /** Stores an offer once its server has confirmed it. The leader's file comes first, so it wins the first merge. */
    Reply<Boolean> accept(SettingsOffer offer, Supplier<SettingsState> states) {
        SettingsFile file = offer.file();
        if (!context.consensus().leadership().leading()
                || !peers().contains(file.server())
                || file.bytes() > SettingsFile.MAX_BYTES) {
            return Reply.of(false);
        }
        // Reading the state first makes the update fail if a newer file of that server overtakes this one.
        SettingsState state = states.get();
        return calls.confirm(SettingsMethods.CONFIRM, offer, TIMEOUT)
                .then(confirmed -> confirmed
                        ? store(state, SettingsMerge.merge(settings(state), file), file.server())
                        : Reply.of(false));
    }

    private Reply<Boolean> store(SettingsState state, StoredSettings merged, String source) {
        SettingsUpdate update = state.updateTo(SettingsMerge.retain(merged, peers()), local::isExported);
        if (update == null) {
            return Reply.of(false);
        }
        return context.features()
                .require(Feature.SETTINGS)
                .then(_ -> context.proposals().propose(SettingsStateModule.UPDATE_SETTINGS, update, ""))
                .map(applied -> {
                    boolean stored = Objects.equals(applied.result(), true);
                    if (stored) {
                        logChanges(update, source);
                        logOverridden(update);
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
            List<String> names = file.overriddenBy(update.settings().values());
            if (!names.isEmpty() && !update.previous().files().contains(file)) {
                LOG.atWarn()
                        .addKeyValue("settings", String.join(", ", names))
                        .addKeyValue("server", context.nodeNames().apply(file.server()))
                        .log("A server's files differ from the cluster's settings, which still apply; to apply its"
                                + " values, delete them and reload, then add them and reload again");
            }
        }
    }

    private List<String> peers() {
        return context.consensus().members().stream().map(Member::id).toList();
    }
}
