package dev.praetor.server.cleanup;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prunes failed client agents from the LAN pool. Member reconciliation then deregisters their nodes, and their
 * enrollments stay valid. State is owned by the leader's executor.
 */
final class NodeCleanup implements LeaderTask, PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.cleanup");
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Consensus consensus;
    private final Membership members;
    private final Predicate<Member> restarting;
    private final Clock clock;
    private final Executor executor;
    private final TaskSchedule schedule;

    private volatile CleanupSettings settings = CleanupSettings.DEFAULT;
    private boolean leading;
    private volatile boolean paused;
    private FailedClients failed;
    private ForgottenClients forgotten = new ForgottenClients();
    private boolean scheduled;
    private int countedClients;
    private long eventsSinceCount;

    NodeCleanup(
            Consensus consensus,
            Membership members,
            Predicate<Member> restarting,
            Clock clock,
            Timers timers,
            Executor executor) {
        this.consensus = consensus;
        this.members = members;
        this.restarting = restarting;
        this.clock = clock;
        this.executor = executor;
        this.schedule = new TaskSchedule(timers, executor);
        this.failed = new FailedClients(clock.nanoTime());
    }

    static boolean isClient(Member member) {
        return member.tag("role").equals("node");
    }

    /** Thread-safe. */
    void configure(CleanupSettings changed) {
        settings = changed;
        executor.execute(this::scheduleIfNeeded);
    }

    /** Thread-safe. */
    boolean enabled() {
        return settings.enabled();
    }

    /** Thread-safe. */
    boolean paused() {
        return paused;
    }

    @Override
    public void start(long term) {
        leading = true;
        countedClients = 0;
        long now = clock.nanoTime();
        failed = new FailedClients(now);
        for (Member member : members.members()) {
            if (isFailedClient(member)) {
                failed.add(member.name(), now);
            }
        }
        forgotten = new ForgottenClients();
        findForgotten();
    }

    /** Returns whether a node that is not a member must stay in the catalog for now. */
    boolean keeps(String name) {
        return leading && settings.enabled() && forgotten.keeps(name, clock.nanoTime());
    }

    private void findForgotten() {
        long now = clock.nanoTime();
        forgotten.scan(consensus.snapshot(), members.members(), now).forEach(name -> failed.add(name, now));
        scheduleIfNeeded();
    }

    /** A restore does not change the pool, so the timers keep running. */
    @Override
    public void restored(long term) {
        findForgotten();
    }

    @Override
    public void stop() {
        leading = false;
        paused = false;
        scheduled = false;
        schedule.cancel();
    }

    @Override
    public void member(MemberEvent event) {
        executor.execute(() -> {
            eventsSinceCount++;
            if (forgotten.remove(event.member().name())) {
                failed.remove(Names.lower(event.member().name()));
            }
            if (leading && event.kind() != MemberEvent.Kind.REAPED && isFailedClient(event.member())) {
                failed.add(event.member().name(), clock.nanoTime());
                scheduleIfNeeded();
            } else {
                failed.remove(event.member().name());
            }
        });
    }

    @Override
    public void event(UserEvent event) {}

    private static boolean isFailedClient(Member member) {
        return isClient(member) && member.status() == MemberStatus.FAILED;
    }

    private void scheduleIfNeeded() {
        if (leading && !scheduled && settings.enabled() && failed.size() > 0) {
            scheduled = true;
            schedule.after(INTERVAL, this::run);
        }
    }

    private void run() {
        scheduled = false;
        forgotten.removeDeregistered(consensus.snapshot()).forEach(failed::remove);
        int clients = forgotten.size() + countClients();
        List<String> overdue = failed.evaluate(settings, clients, clock.nanoTime());
        forgotten.release(overdue);
        if (failed.paused() != paused) {
            paused = failed.paused();
            logPause(clients);
        }
        for (String name : overdue) {
            // The event for the agent's return may still be queued behind this step.
            if (members.membersNamed(name).stream()
                    .anyMatch(member -> isFailedClient(member) && !restarting.test(member))) {
                LOG.atInfo().addKeyValue("member", name).log("removing failed client agent");
                // A member that is still in the pool is retried in the next step.
                members.forceLeave(name, true).whenDone(_ -> {});
            }
        }
        scheduleIfNeeded();
    }

    /** Listing a large fleet every second would be expensive, so the count may be off by one percent. */
    private int countClients() {
        if (countedClients == 0 || eventsSinceCount * 100 > countedClients) {
            eventsSinceCount = 0;
            countedClients = (int) members.members().stream()
                    .filter(member -> isClient(member) && member.status() != MemberStatus.LEFT)
                    .count();
        }
        return countedClients;
    }

    private void logPause(int clients) {
        if (!paused) {
            LOG.info("dead node cleanup is no longer paused");
            return;
        }
        LOG.atWarn()
                .addKeyValue("failed", failed.size())
                .addKeyValue("clients", clients)
                .addKeyValue("max_failed_share", settings.maxFailedShare())
                .log("dead node cleanup is paused because too many client agents have failed; check the network");
    }
}
