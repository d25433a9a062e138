package dev.praetor.server.ca;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.ExpiryThresholds;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.reply.SerialOperations;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.ca.provider.BuiltInProvider;
import dev.praetor.server.ca.provider.CaProvider;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.state.connect.CaTables;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the CA during one leader's term: initializes it, applies configuration changes, follows the primary datacenter,
 * and hourly renews intermediates and prunes old roots. Thread-safe; transitions run one at a time.
 */
final class CaManager {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.connect.ca");
    private static final Duration MAINTENANCE_PERIOD = Duration.ofHours(1);
    private static final Duration MIN_RETRY = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(MIN_RETRY, Duration.ofMinutes(1));

    private final CaTools tools;
    private final long term;
    private final CaLog log;
    private final CaTransitions transitions;
    private final SerialOperations serial;
    private final SignLimiter limiter;
    private volatile @Nullable Authority authority;

    @GuardedBy("this")
    private final List<PendingReply<Authority>> waiters = new ArrayList<>();

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private Timers.@Nullable Timeout timer;

    @GuardedBy("this")
    private @Nullable Reply<IndexedCARoots> primaryWatch;

    @GuardedBy("this")
    private @Nullable Throwable lastFailure;

    @GuardedBy("this")
    private long lastFailureNanos;

    @GuardedBy("this")
    private Instant checkedAt = Instant.EPOCH;

    CaManager(CaTools tools, long term) {
        this.tools = tools;
        this.term = term;
        this.log = new CaLog(tools.consensus(), term);
        this.transitions = new CaTransitions(tools, log);
        this.serial = new SerialOperations(task -> {
            try {
                tools.executor().execute(task);
            } catch (RejectedExecutionException overloaded) {
                task.run();
            }
        });
        this.limiter = new SignLimiter(tools.clock(), tools.timers());
    }

    long term() {
        return term;
    }

    CaLog log() {
        return log;
    }

    SignLimiter limiter() {
        return limiter;
    }

    @Nullable
    Authority current() {
        return authority;
    }

    /** Initializes the CA if necessary. Callers share one attempt, and briefly its failure. */
    Reply<Authority> ready() {
        PendingReply<Authority> reply = new PendingReply<>();
        synchronized (this) {
            Authority working = authority;
            if (working != null) {
                return Reply.of(working);
            }
            Throwable failure = recentFailure();
            if (failure != null) {
                return Reply.failed(failure);
            }
            waiters.add(reply);
            if (waiters.size() > 1) {
                return reply;
            }
        }
        serial.submit(this::initialize).whenDone(outcome -> {
            List<PendingReply<Authority>> done;
            synchronized (this) {
                done = List.copyOf(waiters);
                waiters.clear();
            }
            done.forEach(waiter -> waiter.complete(outcome));
        });
        return reply;
    }

    private Reply<Authority> initialize() {
        Authority working = authority;
        if (working != null) {
            return Reply.of(working);
        }
        return supervised(() -> transitions.storedConfig().then(config -> {
            List<String> ignored = FileSettings.differences(tools.settings().connect(), config);
            if (!ignored.isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("settings", String.join(",", ignored))
                        .log("the stored CA configuration overrides the agent's; change it with 'connect ca"
                                + " set-config'");
            }
            CARoot root = CaTables.activeRoot(tools.state());
            return tools.isPrimary() || root == null
                    ? transitions.apply(config, null, false)
                    : transitions
                            .resume(config, root)
                            .otherwise(_ -> Reply.defer(() -> transitions.apply(config, null, false)));
        }));
    }

    /** Applies an operator's configuration. It continues even if the caller cancels. */
    Reply<Authority> configure(CAConfiguration requested) {
        PendingReply<Authority> reply = new PendingReply<>();
        // A broken provider must not prevent its own replacement.
        ready().whenDone(_ -> serial.submit(() ->
                        transitions.storedConfig().then(stored -> change(stored, FileSettings.withApiKeys(requested))))
                .whenDone(reply::complete));
        return reply;
    }

    private Reply<Authority> change(CAConfiguration stored, CAConfiguration requested) {
        if (requested.state() != null
                && !requested.state().isEmpty()
                && !requested.state().equals(stored.state())) {
            throw new RpcException(ErrorCode.CA_STATE_READ_ONLY, CaErrors.STATE_READ_ONLY);
        }
        Authority previous = authority;
        if (previous != null && stored.hasSameSettings(requested)) {
            return Reply.of(previous);
        }
        new CredentialPolicy(tools.settings().connect(), System.getenv()).check(requested, stored);
        CAConfiguration config = CAConfigurationBuilder.from(requested)
                .clusterId(stored.clusterId())
                .state(providerState(stored, requested))
                .build();
        return transitions
                .apply(config, previous, true)
                .map(next -> {
                    install(next);
                    if (previous != null) {
                        previous.provider().retire(config);
                    }
                    return next;
                })
                .otherwise(cause -> {
                    // The attempt may have changed an external provider, or been committed after all.
                    schedule(MIN_RETRY);
                    return Reply.failed(cause);
                });
    }

    private static @Nullable Map<String, String> providerState(CAConfiguration stored, CAConfiguration requested) {
        Map<String, String> kept = requested.provider().equals(stored.provider()) ? stored.state() : null;
        return requested.provider().equals(CAConfiguration.CONSUL)
                ? BuiltInProvider.reportedState(requested.config(), kept)
                : kept;
    }

    private void maintain() {
        serial.submit(() -> {
                    Authority working = authority;
                    if (working == null) {
                        return initialize();
                    }
                    warnOfExpiry(working);
                    return reopen(working);
                })
                .whenDone(_ -> {});
    }

    /** Replaces an authority that can no longer sign. Callers share one attempt, and briefly its failure. */
    Reply<Authority> refresh(Authority stale) {
        PendingReply<Authority> reply = new PendingReply<>();
        serial.submit(() -> {
                    Authority working = authority;
                    if (!stale.equals(working)) {
                        return working == null ? Reply.<Authority>failed(stopped()) : Reply.of(working);
                    }
                    Throwable failure = recentFailure();
                    return failure == null ? reopen(stale) : Reply.<Authority>failed(failure);
                })
                .whenDone(reply::complete);
        return reply;
    }

    /** Refreshes an authority if the clock was set back since it was opened, which may have left it postdated. */
    Reply<Authority> refreshIfClockWentBack(Authority working) {
        synchronized (this) {
            if (!Validity.isPostdated(checkedAt, tools.now())) {
                return Reply.of(working);
            }
            checkedAt = tools.now();
        }
        return refresh(working).otherwise(_ -> Reply.of(working));
    }

    private Reply<Authority> reopen(Authority working) {
        return supervised(() -> transitions.storedConfig().then(config -> transitions.apply(config, working, false)));
    }

    synchronized @Nullable String error() {
        return lastFailure == null ? null : String.valueOf(lastFailure.getMessage());
    }

    private synchronized @Nullable Throwable recentFailure() {
        return tools.clock().nanoTime() - lastFailureNanos < MIN_RETRY.toNanos() ? lastFailure : null;
    }

    /** Installs a transition's result, or logs its failure and schedules a retry. */
    private Reply<Authority> supervised(Supplier<Reply<Authority>> transition) {
        return Reply.defer(() -> isClosed() ? Reply.<Authority>failed(stopped()) : transition.get())
                .map(this::install)
                .otherwise(cause -> {
                    failed(cause);
                    return Reply.failed(cause);
                });
    }

    private Authority install(Authority next) {
        Authority previous;
        synchronized (this) {
            if (closed) {
                next.provider().close();
                throw stopped();
            }
            previous = authority;
            authority = next;
            checkedAt = tools.now();
            lastFailure = null;
            failures = 0;
        }
        next.signer().published();
        if (previous == null) {
            warnOfExpiry(next);
        } else if (!previous.provider().equals(next.provider())) {
            previous.provider().close();
        }
        // A new leader may have resumed with an intermediate that its predecessor did not renew.
        boolean overdue =
                previous == null && CaProvider.isDueForRenewal(next.signer().certificate(), tools.now());
        Duration untilExpired =
                Duration.between(tools.now(), next.root().notAfter()).plus(MIN_RETRY);
        Duration period = untilExpired.isPositive()
                ? Collections.min(List.of(untilExpired, MAINTENANCE_PERIOD))
                : MAINTENANCE_PERIOD;
        schedule(overdue ? MIN_RETRY : period);
        if (!tools.isPrimary()) {
            watchPrimary(0);
        }
        return next;
    }

    private void failed(Throwable cause) {
        Duration delay;
        synchronized (this) {
            if (closed) {
                return;
            }
            lastFailure = cause;
            lastFailureNanos = tools.clock().nanoTime();
            failures++;
            delay = BACKOFF.exact(failures);
        }
        LOG.atError()
                .addKeyValue("error", cause.getMessage())
                .addKeyValue("retry_in", GoDuration.format(delay))
                .log(authority == null ? "failed to initialize the mesh CA" : "failed to update the mesh CA");
        schedule(delay);
    }

    private synchronized void schedule(Duration delay) {
        if (timer != null) {
            timer.cancel();
        }
        timer = closed ? null : tools.timers().schedule(delay, this::maintain);
    }

    /**
     * Waits for the primary's active root to change. After that, or an error, the next transition restarts the watch.
     */
    private void watchPrimary(long index) {
        Reply<IndexedCARoots> watch;
        synchronized (this) {
            if (closed || primaryWatch != null) {
                return;
            }
            watch = transitions.primaryRoots(
                    new QueryOptionsBuilder().minQueryIndex(index).build());
            primaryWatch = watch;
        }
        watch.whenDone(outcome -> {
            synchronized (this) {
                primaryWatch = null;
            }
            Authority working = authority;
            switch (outcome) {
                case Outcome.Failure<IndexedCARoots>(Throwable cause) -> failed(cause);
                case Outcome.Success<IndexedCARoots>(IndexedCARoots roots) -> {
                    if (working != null
                            && roots.activeRootId().equals(working.root().id())) {
                        watchPrimary(Math.max(1, roots.meta().index()));
                    } else {
                        maintain();
                    }
                }
            }
        });
    }

    private void warnOfExpiry(Authority working) {
        Instant now = tools.now();
        ExpiryThresholds thresholds = tools.settings().timings().certificateExpiry();
        CaExpiry expiry = CaExpiry.of(working, tools);
        if (expiry.rootLevel() != null) {
            LOG.atLevel(expiry.rootLevel())
                    .addKeyValue("expires", expiry.root())
                    .log("the mesh CA's root certificate is about to expire; rotate it with: praetor connect ca"
                            + " set-config -config-file FILE");
        }
        // A short-lived intermediate is always close to expiry, so warn only if its renewal is overdue.
        Certificate signing = working.signer().certificate();
        Level signingLevel = thresholds.level(signing.notAfter(), now);
        if (signingLevel != null
                && !signing.fingerprint().equals(working.root().id())
                && CaProvider.isDueForRenewal(signing, now.minus(MAINTENANCE_PERIOD))) {
            LOG.atLevel(signingLevel)
                    .addKeyValue("expires", signing.notAfter())
                    .log("the mesh CA's signing certificate is about to expire and has not been renewed");
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private static TryAgainException stopped() {
        return new TryAgainException(ErrorCode.CA_NOT_INITIALIZED, CaErrors.NOT_INITIALIZED);
    }

    void close() {
        Authority last;
        Reply<IndexedCARoots> watch;
        synchronized (this) {
            closed = true;
            last = authority;
            authority = null;
            watch = primaryWatch;
            if (timer != null) {
                timer.cancel();
            }
        }
        if (watch != null) {
            watch.cancel();
        }
        if (last != null) {
            last.provider().close();
        }
    }
}
