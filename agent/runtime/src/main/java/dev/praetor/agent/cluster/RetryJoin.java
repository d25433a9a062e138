package dev.praetor.agent.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries joining the configured addresses until one is reached ({@code retry_join}, {@code retry_join_wan}; config.md
 * section 2), and logs Consul's messages. Attempts never overlap. Thread-safe.
 */
public final class RetryJoin {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /**
     * The join settings.
     *
     * @param cluster {@code LAN} or {@code WAN}
     * @param addresses hosts with optional ports, and cloud auto-join entries
     * @param interval the delay between attempts ({@code retry_interval})
     * @param maxAttempts the retry limit ({@code retry_max}); 0 for no limit
     */
    public record Plan(String cluster, List<String> addresses, Duration interval, int maxAttempts) {}

    /** Joins a pool, and returns how many of the addresses were reached. */
    @FunctionalInterface
    public interface Joiner extends Function<List<String>, Reply<Integer>> {

        /** Returns whether the pool lacks the members that a join is meant to find. */
        default boolean isIsolated() {
            return false;
        }
    }

    private final Plan plan;
    private final Joiner join;
    private final Timers timers;
    private final Runnable attempted;
    private final Consumer<String> exhausted;
    private final AtomicBoolean wasAttempted = new AtomicBoolean();
    private final AtomicBoolean hasSucceeded = new AtomicBoolean();
    private final AtomicReference<@Nullable Runnable> onJoined = new AtomicReference<>();

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private boolean stopped;

    /**
     * Creates a joiner that is idle until {@link #start}.
     *
     * @param join joins the addresses; see {@link AutoJoin}
     * @param attempted runs once, after the first attempt succeeds or fails
     * @param exhausted receives the reason when the retries run out; the agent then exits with code 1
     */
    public RetryJoin(Plan plan, Joiner join, Timers timers, Runnable attempted, Consumer<String> exhausted) {
        this.plan = plan;
        this.join = join;
        this.timers = timers;
        this.attempted = attempted;
        this.exhausted = exhausted;
    }

    /**
     * Starts joining. Call only once. Succeeds immediately if there are no addresses.
     *
     * @param joined runs when an address is reached
     */
    public void start(Runnable joined) {
        onJoined.set(joined);
        if (plan.addresses().isEmpty()) {
            complete();
            return;
        }
        LOG.atInfo().addKeyValue("cluster", plan.cluster()).log("Joining cluster...");
        attempt();
    }

    /** Stops retrying and reports success, at most once. Call after {@link #start}. Thread-safe. */
    void complete() {
        stop();
        reportAttempt();
        reportJoined();
    }

    /** Reports success, at most once, while the attempts continue. Call after {@link #start}. Thread-safe. */
    void reportJoined() {
        Runnable joined = onJoined.getAndSet(null);
        if (joined != null) {
            joined.run();
        }
    }

    private void attempt() {
        if (isStopped()) {
            return;
        }
        join.apply(plan.addresses()).whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<Integer>(Integer reached) -> joined(reached);
                case Outcome.Failure<Integer>(Throwable cause) -> failed(String.valueOf(cause.getMessage()));
            }
        });
    }

    /**
     * A list that all agents share includes this one, and on the WAN its own datacenter. Reaching only those is a success,
     * because the agent may be the first to start. But the other addresses are still tried.
     */
    private void joined(int reached) {
        if (reached >= plan.addresses().size() || !join.isIsolated()) {
            succeeded(reached);
            return;
        }
        logSuccess(reached);
        reportAttempt();
        reportJoined();
        retryLater();
    }

    /** Like {@link #complete}, but also logs the success once, because scripts wait for that line. */
    void succeeded(int reached) {
        logSuccess(reached);
        complete();
    }

    private void logSuccess(int reached) {
        if (!plan.addresses().isEmpty() && !hasSucceeded.getAndSet(true)) {
            LOG.atInfo()
                    .addKeyValue("cluster", plan.cluster())
                    .addKeyValue("num_agents", reached)
                    .log("Join cluster completed. Synced with initial agents");
        }
    }

    private void failed(String reason) {
        int attempts = countFailure();
        reportAttempt();
        if (isStopped()) {
            return;
        }
        if (!hasSucceeded.get() && plan.maxAttempts() > 0 && attempts > plan.maxAttempts()) {
            String message = "agent: max join " + plan.cluster() + " retry exhausted, exiting";
            LOG.atError().addKeyValue("error", message).log("Retry join failed");
            exhausted.accept(message);
            return;
        }
        LOG.atWarn()
                .addKeyValue("cluster", plan.cluster())
                .addKeyValue("retry_interval", GoDuration.format(interval()))
                .addKeyValue("error", reason)
                .log("Join cluster failed, will retry");
        retryLater();
    }

    /** A refused connection fails at once, so retrying without a pause would keep a core busy. */
    private Duration interval() {
        return plan.interval().isPositive() ? plan.interval() : Duration.ofSeconds(1);
    }

    private void retryLater() {
        timers.schedule(interval(), () -> {
            if (!Tasks.run("retry_join", this::attempt)) {
                retryLater();
            }
        });
    }

    private void reportAttempt() {
        if (!wasAttempted.getAndSet(true)) {
            attempted.run();
        }
    }

    private synchronized int countFailure() {
        return ++failures;
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    /** Stops retrying. Thread-safe and idempotent. */
    public synchronized void stop() {
        stopped = true;
    }
}
