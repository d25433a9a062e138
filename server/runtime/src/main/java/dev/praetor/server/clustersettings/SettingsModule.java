package dev.praetor.server.clustersettings;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.protocol.SettingsMethods;
import dev.praetor.protocol.settings.LocalSettings;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.upgrade.SharedSchedules;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster's settings in effect on this server, and this server's files known to the cluster. Settings are
 * applied on the apply thread, and a new leader applies the whole log first, so it never acts on outdated values.
 *
 * <p>Thread-safe. This object's lock orders the calls of {@link LocalSettings#apply}.
 */
public final class SettingsModule implements ServerModule {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private volatile SettingsState state = SettingsState.EMPTY;
    private volatile @Nullable ServerContext context;
    private volatile @Nullable SettingsAdoption adoption;

    /** Null until the agent has passed its configuration. */
    private volatile @Nullable SettingsExchange exchange;

    private volatile Map<String, String> values = Map.of();
    private volatile boolean stopped;

    /** Has one element for each operation in {@link #holdEdits}. */
    private final Set<Object> holds = ConcurrentHashMap.newKeySet();

    // Confined to the leader executor.
    private boolean sending;
    private boolean outdated;
    private boolean scheduled;

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "cluster_settings",
                (snapshot, _) -> {
                    // Between restores, the export changes only together with the row.
                    if (!Objects.equals(SettingsTable.stored(snapshot), state.stored())
                            || !Objects.equals(SharedSchedules.get(snapshot), state.schedule())) {
                        observe(snapshot);
                    }
                },
                this::observe);
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        this.context = context;
        registry.method(SettingsMethods.OFFER, (offer, _) -> {
            SettingsExchange current = exchange;
            return (current == null ? Reply.of(false) : current.accept(offer, () -> state)).map(Responses::unshared);
        });
        registry.method(SettingsMethods.CONFIRM, (offer, _) -> {
            SettingsExchange current = exchange;
            return Reply.of(Responses.unshared(current != null && current.confirms(offer)));
        });
        SettingsAdoption created = new SettingsAdoption(context, () -> exchange);
        adoption = created;
        registry.method(SettingsMethods.ADOPT, (offer, _) -> {
            SettingsExchange current = exchange;
            return (current == null ? Reply.of(false) : current.acceptAdoption(offer, () -> state))
                    .map(Responses::unshared);
        });
        registry.method(
                SettingsMethods.CONFIRM_ADOPTION, (offer, _) -> Reply.of(Responses.unshared(created.confirms(offer))));
        registry.method(SettingsMethods.INDEX, (_, _) -> created.leaderIndex().map(Responses::unshared));
        registry.onStart(() -> context.consensus().onLeadership(_ -> requestRound()));
        registry.beforeRaftStops(() -> stopped = true);
    }

    /** Sets this server's configuration, at startup and after a reload. It is in effect when this returns. */
    public void configure(LocalSettings local) {
        SettingsExchange created = new SettingsExchange(Objects.requireNonNull(context), local);
        synchronized (this) {
            if (exchange == null || holds.isEmpty()) {
                values = created.settings(state).values();
            }
            exchange = created;
            local.apply(values);
        }
        requestRound();
    }

    /**
     * Postpones this server's edits until an operation ends or is canceled. The reload before an adoption needs this: a
     * deleted setting would briefly fall back to another server's value, which is enough to send a snapshot to an old
     * destination.
     */
    public <T> Reply<T> holdEdits(Supplier<Reply<T>> operation) {
        Object hold = new Object();
        holds.add(hold);
        Reply<T> running = Reply.defer(operation);
        PendingReply<T> result = new PendingReply<>(() -> {
            running.cancel();
            release(hold);
        });
        running.whenDone(outcome -> {
            release(hold);
            result.complete(outcome);
        });
        return result;
    }

    private void release(Object hold) {
        if (holds.remove(hold) && holds.isEmpty()) {
            applyChanges();
            requestRound();
        }
    }

    public SettingsAdoption adoption() {
        return Objects.requireNonNull(adoption);
    }

    /** Returns whether the value of a setting that is in effect on this server is also the stored one. */
    public boolean isStored(String name) {
        return Objects.equals(values.get(name), state.storedOrNone().value(name));
    }

    /** Describes this server's settings. The report is empty while the server starts. */
    public SettingsReport report() {
        SettingsExchange current = exchange;
        return current == null
                ? SettingsReport.EMPTY
                : current.local().report(values).withRemovals(current.settings(state));
    }

    private void observe(StateReader snapshot) {
        synchronized (this) {
            state = SettingsState.of(snapshot);
            if (exchange == null) {
                return;
            }
            applyChanges();
        }
        requestRound();
    }

    private synchronized void applyChanges() {
        SettingsExchange current = exchange;
        if (current == null) {
            return;
        }
        Map<String, String> changed = current.settings(state).values();
        if (!changed.equals(values)) {
            values = changed;
            current.local().apply(changed);
        }
    }

    private void requestRound() {
        onExecutor(this::round);
    }

    private void onExecutor(Runnable task) {
        if (!stopped) {
            Objects.requireNonNull(context).tools().leaderExecutor().execute(() -> Tasks.run("cluster_settings", task));
        }
    }

    private void round() {
        SettingsExchange current = exchange;
        // A server without settings runs no timer.
        if (current == null || !holds.isEmpty() || (state.equals(SettingsState.EMPTY) && values.isEmpty())) {
            return;
        }
        outdated = sending;
        if (!sending) {
            sending = true;
            Reply.defer(() -> current.synchronize(state)).whenDone(outcome -> onExecutor(() -> sent(outcome)));
        }
    }

    private void sent(Outcome<Boolean> outcome) {
        sending = false;
        // Failures are routine during elections and upgrades, and doctor reports servers that stay different.
        if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
            LOG.atDebug().addKeyValue("error", cause.getMessage()).log("failed to store the cluster's settings");
        }
        if (outdated) {
            round();
        } else if (!scheduled) {
            scheduled = true;
            Objects.requireNonNull(context).timers().schedule(INTERVAL, () -> onExecutor(this::tick));
        }
    }

    private void tick() {
        scheduled = false;
        round();
    }
}
