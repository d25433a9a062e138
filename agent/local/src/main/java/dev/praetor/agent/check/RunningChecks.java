package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.CheckRunners;
import dev.praetor.agent.local.CheckState;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.SavedResult;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckSettings;
import dev.praetor.check.CheckType;
import dev.praetor.check.Handover;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The checks that this agent runs, by ID. Thread-safe; the lock is not held while a check starts or stops. */
public final class RunningChecks implements CheckRunners, AutoCloseable {

    private volatile ScriptPermission scripts;
    private final CheckFactory factory;

    @GuardedBy("this")
    private final Map<String, RunningCheck> running = new HashMap<>();

    public RunningChecks(CheckSettings settings, CheckFactory factory) {
        this.scripts = new ScriptPermission(settings.enableScriptChecks(), settings.enableLocalScriptChecks());
        this.factory = factory;
    }

    @Override
    public @Nullable String rejection(CheckType type, Origin origin) {
        CheckKind kind = CheckKind.running(type.probe());
        if (kind == CheckKind.OS_SERVICE) {
            // Consul returns the same error on all platforms but Windows (http-api.md row 55).
            return "not implemented";
        }
        return kind.runsCommand() ? scripts.rejection(origin) : null;
    }

    /** Returns the current script check policy. */
    public ScriptPermission scripts() {
        return scripts;
    }

    /** Sets the script check policy. Running checks are unaffected until {@link #applyPermission} is called. */
    public void scripts(ScriptPermission permission) {
        scripts = permission;
    }

    /**
     * Stops script checks that are no longer allowed and starts those that are allowed again.
     *
     * @param before the policy under which the checks were started
     */
    public void applyPermission(ScriptPermission before, Collection<LocalCheck> checks) {
        for (LocalCheck check : checks) {
            boolean changed = (before.rejection(check.origin()) == null) != (scripts.rejection(check.origin()) == null);
            if (changed && CheckKind.running(check.type().probe()).runsCommand()) {
                start(check);
            }
        }
    }

    @Override
    public void start(LocalCheck check) {
        run(check, null);
    }

    @Override
    public void resume(LocalCheck check, CheckState state) {
        run(check, state);
    }

    private void run(LocalCheck check, @Nullable CheckState resumed) {
        String reason = rejection(check.type(), check.origin());
        RunningCheck previous = runnerOf(check.id());
        Handover earlier = previous == null ? Handover.NONE : previous.handoverTo(check);
        replace(check.id(), reason == null ? factory.create(check, resumed, earlier) : factory.rejected(check, reason));
    }

    private synchronized @Nullable RunningCheck runnerOf(String checkId) {
        return running.get(checkId);
    }

    /** Returns a check's current result, for the agent's next start. */
    public SavedResult resultOf(LocalCheck local) {
        HealthCheck check = local.check();
        long expires = runnerOf(check.checkId()) instanceof TtlCheck ttl ? ttl.expires() : 0;
        return new SavedResult(
                check.checkId(),
                check.serviceId(),
                check.type(),
                local.kind().apiName(),
                check.status(),
                check.output(),
                expires);
    }

    private void replace(String id, @Nullable RunningCheck next) {
        RunningCheck previous;
        synchronized (this) {
            previous = next == null ? running.remove(id) : running.put(id, next);
        }
        if (previous != null) {
            previous.stop();
        }
        if (next != null) {
            next.start();
        }
    }

    @Override
    public boolean passedWithin(String checkId, Duration age) {
        RunningCheck runner = runnerOf(checkId);
        return runner != null && runner.passedWithin(age);
    }

    @Override
    public void stop(String checkId) {
        replace(checkId, null);
    }

    @Override
    public boolean updateTtl(String checkId, String status, String output) {
        if (!(runnerOf(checkId) instanceof TtlCheck ttl)) {
            return false;
        }
        ttl.update(status, output);
        return true;
    }

    /** Restores the last status of expired TTL checks for another TTL. */
    public void renewExpired() {
        List<RunningCheck> all;
        synchronized (this) {
            all = List.copyOf(running.values());
        }
        for (RunningCheck check : all) {
            if (check instanceof TtlCheck ttl) {
                ttl.renewExpired();
            }
        }
    }

    /** Sets whether to discard the output of future results. */
    public void discardOutput(boolean discard) {
        factory.discardOutput(discard);
    }

    /** Returns the number of periodic checks. */
    public synchronized int monitors() {
        return (int) running.values().stream()
                .filter(check -> check instanceof PeriodicCheck)
                .count();
    }

    /** Returns the number of checks whose local ports are being watched. */
    public int watched() {
        return factory.watchedChecks();
    }

    /** Leaves the checks to their regular schedule from now on. */
    public void stopWatchingPorts() {
        factory.stopWatchingPorts();
    }

    /** Returns the number of TTL checks. */
    public synchronized int ttls() {
        return (int) running.values().stream()
                .filter(check -> check instanceof TtlCheck)
                .count();
    }

    @Override
    public void close() {
        Map<String, RunningCheck> all;
        synchronized (this) {
            all = Map.copyOf(running);
            running.clear();
        }
        all.values().forEach(RunningCheck::stop);
    }
}
