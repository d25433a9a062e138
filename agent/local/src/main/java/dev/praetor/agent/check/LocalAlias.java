package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.Probe;
import dev.praetor.model.catalog.HealthCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * An alias check that mirrors other checks on this node. It is reevaluated when one of its inputs changes, and bursts of
 * changes are coalesced. Thread-safe.
 */
final class LocalAlias implements RunningCheck {

    private final LocalCheck check;
    private final LocalState state;
    private final AliasTriggers triggers;
    private final CheckResultWriter results;
    private final Executor executor;
    private final AtomicBoolean refreshPending = new AtomicBoolean();

    @GuardedBy("this")
    private @Nullable CheckUpdate lastResult;

    private volatile boolean stopped;

    LocalAlias(
            LocalCheck check, LocalState state, AliasTriggers triggers, CheckResultWriter results, Executor executor) {
        this.check = check;
        this.state = state;
        this.triggers = triggers;
        this.results = results;
        this.executor = executor;
    }

    @Override
    public void start() {
        changed();
    }

    void changed() {
        if (!stopped && refreshPending.compareAndSet(false, true)) {
            executor.execute(this::refresh);
        }
    }

    /** Synchronized so that an older result never overwrites a newer one. Unchanged results are not reported. */
    private synchronized void refresh() {
        refreshPending.set(false);
        // Once the catalog can see this check, it must not reveal a registration that may still be undone.
        LocalSnapshot saved = state.saved();
        Set<AliasTriggers.Input> inputs = new HashSet<>(Set.of(new AliasTriggers.Input(false, check.id())));
        CheckUpdate result = evaluate(saved.check(check.id()) == null ? state.snapshot() : saved, inputs);
        if (triggers.follow(this, inputs)) {
            changed();
        }
        if (stopped) {
            triggers.follow(this, Set.of());
        }
        if (!stopped && !result.equals(lastResult)) {
            lastResult = result;
            results.report(check, result);
        }
    }

    /**
     * Follows other local aliases to the checks that they mirror. Their own results would not do: two aliases that
     * mirror each other, as any two node checks do, would stay critical and quote each other's output without end.
     *
     * @param inputs receives the services and checks that were read
     */
    private CheckUpdate evaluate(LocalSnapshot snapshot, Set<AliasTriggers.Input> inputs) {
        Queue<LocalCheck> aliases = new ArrayDeque<>(List.of(check));
        List<HealthCheck> mirrored = new ArrayList<>();
        while (!aliases.isEmpty()) {
            Probe probe = aliases.remove().type().probe();
            if (!probe.aliasService().isEmpty() && snapshot.service(probe.aliasService()) == null) {
                inputs.add(new AliasTriggers.Input(true, probe.aliasService()));
                return AliasRule.missing(probe.aliasService(), probe.aliasNode());
            }
            for (String serviceId : List.of("", probe.aliasService())) {
                boolean unread = inputs.add(new AliasTriggers.Input(true, serviceId));
                for (LocalCheck each : unread ? snapshot.checksOf(serviceId) : List.<LocalCheck>of()) {
                    inputs.add(new AliasTriggers.Input(false, each.id()));
                    if (isLocalAlias(each)) {
                        aliases.add(each);
                    } else {
                        mirrored.add(each.check());
                    }
                }
            }
        }
        mirrored.sort(Comparator.comparing(HealthCheck::checkId));
        return AliasRule.evaluate(mirrored);
    }

    static boolean isLocalAlias(LocalCheck check) {
        String node = check.type().probe().aliasNode();
        return check.kind() == CheckKind.ALIAS
                && (node.isEmpty() || node.equalsIgnoreCase(check.check().node()));
    }

    @Override
    public void stop() {
        stopped = true;
        triggers.follow(this, Set.of());
    }
}
