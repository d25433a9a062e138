package dev.praetor.server.leader;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.server.leader.LeaderObserver.Work;
import dev.praetor.server.members.MemberIdentity;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.session.ListNodeSessions;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the catalog and the Raft configuration with the LAN pool (semantics.md 4.8, 4.9; wire-gossip.md row 9.6).
 * Live members are registered, failed members are marked critical, and members that left or were reaped are removed, as
 * is any non-member node with a {@code serfHealth} check, unless dead node cleanup keeps it. A member that is revoked,
 * or that has the node ID of another live member, is not registered.
 *
 * <p>Runs at the start of a term, on every event and periodically,
 * and writes only differences. Updates for one member never overlap, so its latest event wins.
 *
 * <p>State is owned by the leader's executor. The class is long because every step of a member's update must see the
 * same term and pause state, and may ask for another round.
 */
public final class MemberReconciler implements LeaderTask, PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MARK_DELAY = Duration.ofSeconds(3);
    /** A full pass lets the leader's other tasks run after this many members. */
    private static final int MEMBERS_PER_STEP = 500;

    private final String datacenter;
    private final Consensus consensus;
    private final Membership members;
    private final RaftPeers peers;
    private final BooleanSupplier agentlessReserved;
    private final Predicate<String> keptByCleanup;
    private final Predicate<Member> restarting;
    private final Failures failures;
    private final LeaderObserver observer;
    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private final Duration interval;
    private final GossipIsolation isolation;
    /** The members being reconciled, by lower-case name. A true value requests another round afterwards. */
    private final Map<String, Boolean> inProgress = new HashMap<>();

    /** The errors of the members being reconciled, by lower-case name. Written on any thread. */
    private final Map<String, String> errors = new ConcurrentHashMap<>();

    /** The members that wait for another member to give up their node ID. */
    private final Set<String> conflicting = new HashSet<>();

    /**
     * By node ID, the names that have had it since the last full pass. Null until a name has changed its ID. When a whole
     * fleet is reinstalled, listing all members for each of them would take quadratic time.
     */
    private @Nullable Map<String, Set<String>> namesById;

    private Timers.@Nullable Timeout next;
    /** Whether this server has led long enough to have seen all members. A freshly started server knows none. */
    private boolean hasSeenAllMembers;

    /** From a restore until the next full pass, nodes that are not enrolled fail instead of being removed. */
    private boolean justRestored;

    /** While paused, only the Raft configuration is reconciled. */
    private boolean paused;

    private boolean leading;
    private long term;

    /**
     * @param self this server's node ID
     * @param members all agents, including those without gossip
     * @param rule decides which servers may be Raft peers
     * @param restarting whether a member is in a planned restart, so that its failure is recorded only afterward
     * @param executor the leader's executor, which runs one task at a time
     * @param interval the time between full reconciliations
     */
    public MemberReconciler(
            String datacenter,
            String self,
            Consensus consensus,
            SafeSteps steps,
            Membership members,
            Pool lan,
            ServerRule rule,
            BooleanSupplier agentlessReserved,
            Predicate<String> keptByCleanup,
            Predicate<Member> restarting,
            LeaderObserver observer,
            Failures failures,
            Clock clock,
            Timers timers,
            Executor executor,
            Duration interval) {
        this.datacenter = datacenter;
        this.consensus = consensus;
        this.members = members;
        this.peers = new RaftPeers(
                self, consensus, steps, lan, rule, task -> timers.schedule(RETRY_DELAY, () -> executor.execute(task)));
        this.agentlessReserved = agentlessReserved;
        this.keptByCleanup = keptByCleanup;
        this.restarting = restarting;
        this.failures = failures;
        this.observer = observer;
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
        this.interval = interval;
        this.isolation = new GossipIsolation(consensus, steps, lan, timers, executor);
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        hasSeenAllMembers = false;
        term = newTerm;
        reconcile();
    }

    /**
     * Corrects the restored health of members at once, or a machine that has failed since the snapshot would be back in
     * discovery. Nodes that are not members stay until the next full pass, one whole interval later, as in Consul. So does
     * the snapshot's list of servers.
     *
     * <p>In a cluster from {@code init}, a node that is neither a member nor enrolled is marked failed at once, because no
     * agent can update its checks. After a rebuild, that applies to every node of the lost cluster, so the current servers
     * are registered at once too.
     */
    @Override
    public void restored(long sameTerm) {
        scheduleReconcile(interval);
        StateSnapshot state = consensus.snapshot();
        for (Member member : members.members()) {
            boolean enrolledServer = peers.contains(member) && JoinTables.node(state, member.name()) != null;
            boolean addedLater = peers.contains(member)
                    && !enrolledServer
                    && CatalogReads.check(state, member.name(), HealthCheck.SERF_HEALTH) == null;
            if ((!addedLater && hasOutdatedHealth(member, state))
                    || (member.status() == MemberStatus.ALIVE && (enrolledServer || isNameTaken(member, state)))) {
                reconcileMember(member.name());
            }
        }
        justRestored = true;
        reconcileAgentNodes(name -> MemberIdentity.lacksEnrollment(state, name) && find(name) == null);
    }

    private static boolean hasOutdatedHealth(Member member, StateSnapshot state) {
        HealthCheck check = CatalogReads.check(state, member.name(), HealthCheck.SERF_HEALTH);
        return (check != null && !check.isCritical()) != (member.status() == MemberStatus.ALIVE);
    }

    @Override
    public void setPaused(boolean paused) {
        this.paused = paused;
        if (!paused) {
            reconcile();
        }
    }

    private void scheduleReconcile(Duration time) {
        if (next != null) {
            next.cancel();
        }
        next = timers.schedule(time, () -> executor.execute(this::reconcile));
    }

    @Override
    public void stop() {
        leading = false;
        inProgress.clear();
        errors.clear();
        failures.clear();
        conflicting.clear();
        namesById = null;
        if (next != null) {
            next.cancel();
        }
    }

    @Override
    public void member(MemberEvent event) {
        executor.execute(() -> {
            if (leading) {
                if (namesById != null) {
                    addName(namesById, event.member());
                }
                reconcileMember(event.member().name());
                if (event.member().status() != MemberStatus.ALIVE) {
                    List.copyOf(conflicting).forEach(this::reconcileMember);
                }
            }
        });
    }

    @Override
    public void event(UserEvent event) {}

    /** Reconciles all members once all earlier writes have been applied locally. */
    private void reconcile() {
        if (!leading) {
            return;
        }
        long started = clock.nanoTime();
        long inTerm = term;
        consensus
                .readIndex()
                .whenDone(outcome -> executor.execute(() -> {
                    if (!leading || term != inTerm || !consensus.leadership().leading()) {
                        return;
                    }
                    observer.recordDuration(Work.BARRIER, clock.nanoTime() - started);
                    if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        LOG.atError()
                                .addKeyValue("error", String.valueOf(cause.getMessage()))
                                .log("failed to wait for barrier");
                        scheduleReconcile(RETRY_DELAY);
                        return;
                    }
                    Tasks.run("reconcile", this::reconcileAll);
                    scheduleReconcile(interval);
                }));
    }

    private void reconcileAll() {
        justRestored = false;
        namesById = null;
        reconcileRemaining(members.members().iterator(), new HashSet<>(), term, clock.nanoTime());
    }

    /** @param names collects the lower-case names of this pass */
    private void reconcileRemaining(Iterator<Member> remaining, Set<String> names, long inTerm, long started) {
        if (!leading || term != inTerm) {
            return;
        }
        for (int count = 0; count < MEMBERS_PER_STEP && remaining.hasNext(); count++) {
            String name = remaining.next().name();
            names.add(Names.lower(name));
            reconcileMember(name);
        }
        if (remaining.hasNext()) {
            executor.execute(() -> reconcileRemaining(remaining, names, inTerm, started));
            return;
        }
        if (hasSeenAllMembers) {
            reconcileAgentNodes(name -> !names.contains(Names.lower(name)));
        }
        hasSeenAllMembers = true;
        observer.recordDuration(Work.RECONCILE, clock.nanoTime() - started);
    }

    private void reconcileAgentNodes(Predicate<String> selected) {
        for (HealthCheck check :
                new ListChecksInState("any", Map.of()).run(consensus.snapshot()).value()) {
            if (check.checkId().equals(HealthCheck.SERF_HEALTH) && selected.test(check.node())) {
                reconcileMember(check.node());
            }
        }
    }

    /** Reconciles one member, or schedules another round if one is in progress. */
    private void reconcileMember(String name) {
        String key = Names.lower(name);
        if (inProgress.containsKey(key)) {
            inProgress.put(key, true);
            return;
        }
        inProgress.put(key, false);
        errors.remove(key);
        long started = clock.nanoTime();
        long inTerm = term;
        Consumer<Boolean> finished = done -> executor.execute(() -> {
            if (!leading || term != inTerm) {
                return;
            }
            observer.recordDuration(Work.RECONCILE_MEMBER, clock.nanoTime() - started);
            String error = errors.remove(key);
            if (error == null) {
                failures.remove(key);
            } else {
                failures.failed(key, Subject.node(name), error);
            }
            boolean rerun = Boolean.TRUE.equals(inProgress.remove(key));
            if (rerun) {
                reconcileMember(name);
            } else if (!done) {
                timers.schedule(RETRY_DELAY, () -> executor.execute(() -> retry(name, inTerm)));
            }
        });
        if (!Tasks.run("reconcile_member", () -> reconcileOnce(name, finished))) {
            // Retried with the next event or periodic reconciliation.
            inProgress.remove(key);
        }
    }

    private void retry(String name, long inTerm) {
        if (leading && term == inTerm) {
            reconcileMember(name);
        }
    }

    /**
     * @param done called on any thread with whether the member is fully reconciled
     */
    private void reconcileOnce(String name, Consumer<Boolean> done) {
        conflicting.remove(name);
        Member member = find(name);
        if (member == null) {
            handleReaped(name, done);
            return;
        }
        if (Agentless.isNode(name) && agentlessReserved.getAsBoolean()) {
            // This agent joined before the name "agentless" was reserved. Ignore it, so that it neither takes over that
            // node nor removes it by leaving.
            if (member.status() == MemberStatus.ALIVE) {
                reject(name, Agentless.RESERVED_NAME);
            }
            done.accept(true);
            return;
        }
        ServerMember server = peers.serverOf(member);
        boolean isLocalAgent = member.tag("dc").equals(datacenter)
                && (server != null || member.tag("role").equals("node"));
        if (!isLocalAgent) {
            if (!PraetorTag.isSet(member)) {
                LOG.atWarn().addKeyValue("member", member.name()).log("skipping reconcile of node");
            }
            done.accept(true);
            return;
        }
        String conflict = MemberIdentity.idConflict(consensus.snapshot(), members, name, member.tag("id"));
        if (conflict != null) {
            // This member has another live member's node ID, as after cloning a machine. Ignore it, so that it neither
            // renames the original's node nor removes its Raft peer by leaving.
            if (member.status() == MemberStatus.ALIVE) {
                conflicting.add(name);
                reject(name, conflict);
            }
            done.accept(true);
            return;
        }
        switch (member.status()) {
            case ALIVE -> handleAlive(member, server, done);
            case FAILED -> {
                if (restarting.test(member)) {
                    done.accept(false);
                } else {
                    handleFailed(MemberEntry.of(member, server), done);
                }
            }
            case LEFT -> handleLeft(member.name(), member.tag("id"), peers.contains(member), "left", done);
            case LEAVING, NONE -> done.accept(true);
        }
    }

    private @Nullable Member find(String name) {
        for (Member member : members.membersNamed(name)) {
            if (Names.same(member.name(), name)) {
                return member;
            }
        }
        return null;
    }

    private void handleAlive(Member member, @Nullable ServerMember server, Consumer<Boolean> done) {
        StateSnapshot state = consensus.snapshot();
        if (MemberIdentity.isRevoked(state, member)
                && !Names.same(member.name(), members.self().name())) {
            LOG.atWarn()
                    .addKeyValue("member", member.name())
                    .log("ignoring a revoked member; stop it or join it again");
            // A node with another ID is its replacement.
            Node node = CatalogReads.node(state, member.name());
            if (node != null && node.id().equals(member.tag("id"))) {
                deregister(member.name(), "revoked", done);
            } else {
                done.accept(true);
            }
            return;
        }
        if (server == null) {
            dropServerService(member, () -> register(member, null, done));
            return;
        }
        peers.onJoin(
                server,
                error -> reject(member.name(), error),
                added -> executor.execute(
                        () -> register(member, server, registered -> done.accept(added && registered))));
    }

    /** A server that comes back as a client agent must not stay an instance of the service {@code consul}. */
    private void dropServerService(Member client, Runnable then) {
        MemberEntry entry = MemberEntry.of(client, null);
        if (paused || !entry.isFormerServerIn(consensus.snapshot())) {
            then.run();
            return;
        }
        log("member is no longer a server, deregistering its consul service", client.name());
        write(client.name(), MessageType.DEREGISTER, entry.deregisterServerService(), () -> executor.execute(then));
    }

    private void register(Member member, @Nullable ServerMember server, Consumer<Boolean> done) {
        MemberEntry entry = MemberEntry.of(member, server);
        StateSnapshot state = consensus.snapshot();
        if (!leading || paused || entry.isAliveIn(state)) {
            done.accept(true);
            return;
        }
        if (!entry.isFailedIn(state) && isNameTaken(member, state)) {
            replace(member, entry, done);
            return;
        }
        log("member joined, marking health alive", member.name());
        write(member.name(), MessageType.REGISTER, entry.registerAlive(state), () -> done.accept(true));
    }

    /**
     * Returns whether the catalog assigns a live member's name to a node ID that no live member has. That node no
     * longer exists: its agent lost its data directory, or a restore brought it back.
     */
    private boolean isNameTaken(Member member, StateSnapshot state) {
        Node holder = CatalogReads.node(state, member.name());
        return holder != null
                && !holder.id().isEmpty()
                && !holder.id().equals(member.tag("id"))
                && namesWithId(holder.id()).stream()
                        .flatMap(name -> members.membersNamed(name).stream())
                        .noneMatch(other -> other.status() == MemberStatus.ALIVE
                                && other.tag("id").equals(holder.id()));
    }

    private Set<String> namesWithId(String id) {
        if (namesById == null) {
            namesById = new HashMap<>();
            for (Member member : members.members()) {
                addName(namesById, member);
            }
        }
        return namesById.getOrDefault(id, Set.of());
    }

    private static void addName(Map<String, Set<String>> index, Member member) {
        index.computeIfAbsent(member.tag("id"), _ -> HashSet.newHashSet(1)).add(member.name());
    }

    /** Marks the old node as failed first, because another ID cannot take the name of a healthy node. */
    private void replace(Member member, MemberEntry entry, Consumer<Boolean> done) {
        LOG.atInfo()
                .addKeyValue("member", member.name())
                .addKeyValue("id", member.tag("id"))
                .log("member has a new node ID, replacing the old node with the same name");
        write(
                member.name(),
                MessageType.REGISTER,
                entry.registerFailed(),
                () -> write(
                        member.name(),
                        MessageType.REGISTER,
                        entry.registerAlive(consensus.snapshot()),
                        () -> done.accept(true)));
    }

    private void handleFailed(MemberEntry entry, Consumer<Boolean> done) {
        if (paused) {
            done.accept(true);
            return;
        }
        StateSnapshot state = consensus.snapshot();
        if (!entry.isKnownIn(state)) {
            LOG.atInfo()
                    .addKeyValue("member", entry.node())
                    .addKeyValue("partition", "default")
                    .log("ignoring failed event for member because it does not exist in the catalog");
            done.accept(true);
            return;
        }
        if (entry.isFailedIn(state)) {
            done.accept(true);
            return;
        }
        Member member = find(entry.node());
        if (member != null && isolation.postpones(member)) {
            done.accept(false);
            return;
        }
        log("member failed, marking health critical", entry.node());
        write(entry.node(), MessageType.REGISTER, entry.registerFailed(), () -> done.accept(true));
    }

    private static void log(String message, String member) {
        LOG.atInfo()
                .addKeyValue("member", member)
                .addKeyValue("partition", "default")
                .log(message);
    }

    /** Removes a node that has a {@code serfHealth} check but is no longer a member. */
    private void handleReaped(String name, Consumer<Boolean> done) {
        StateSnapshot state = consensus.snapshot();
        Node node = CatalogReads.node(state, name);
        if (node == null || CatalogReads.check(state, name, HealthCheck.SERF_HEALTH) == null) {
            done.accept(true);
            return;
        }
        if (keptByCleanup.test(name) || (justRestored && MemberIdentity.lacksEnrollment(state, name))) {
            handleFailed(new MemberEntry(datacenter, node.node(), node.id(), node.address(), null), done);
            return;
        }
        handleLeft(name, node.id(), true, "reaped", done);
    }

    private void handleLeft(String name, String id, boolean server, String reason, Consumer<Boolean> done) {
        if (Names.same(name, members.self().name())) {
            LOG.atWarn()
                    .addKeyValue("name", name)
                    .addKeyValue("partition", "default")
                    .log("deregistering self should be done by follower");
            done.accept(true);
            return;
        }
        if (!server) {
            deregisterUnlessLost(name, reason, done);
            return;
        }
        Runnable approved = reason.equals("left") ? () -> executor.execute(() -> markAsLeft(name)) : () -> {};
        peers.onLeave(id, approved, () -> executor.execute(() -> deregisterUnlessLost(name, reason, done)));
    }

    private void deregisterUnlessLost(String name, String reason, Consumer<Boolean> done) {
        if (!reason.equals("left") || !isFailedServerWithSessions(name)) {
            deregister(name, reason, done);
            return;
        }
        // Only autopilot's mark tells a loss from an operator's removal, and gossip can be faster than its write.
        timers.schedule(
                MARK_DELAY,
                () -> executor.execute(() -> {
                    Member member = find(name);
                    if ((member != null && member.status() != MemberStatus.LEFT)
                            || ServerMark.isLost(consensus.snapshot(), name)) {
                        done.accept(true);
                    } else {
                        deregister(name, reason, done);
                    }
                }));
    }

    /**
     * Autopilot marks a failed server as left, but its sessions without {@code serfHealth} must outlive a failure as on
     * any other node. So the node stays, as failed, until a later pass finds that they have ended.
     */
    private boolean isFailedServerWithSessions(String name) {
        StateSnapshot state = consensus.snapshot();
        HealthCheck health = CatalogReads.check(state, name, HealthCheck.SERF_HEALTH);
        return health != null
                && health.status().equals(HealthCheck.CRITICAL)
                && CatalogReads.service(state, name, "consul") != null
                && !new ListNodeSessions(name).run(state).value().isEmpty();
    }

    private void markAsLeft(String name) {
        if (leading && !paused && ServerMark.LEFT.appliesTo(consensus.snapshot(), name)) {
            write(name, MessageType.SYSTEM_METADATA, ServerMark.LEFT.add(name), () -> {});
        }
    }

    private void deregister(String name, String reason, Consumer<Boolean> done) {
        if (!leading || paused || CatalogReads.node(consensus.snapshot(), name) == null) {
            done.accept(true);
            return;
        }
        LOG.atInfo()
                .addKeyValue("member", name)
                .addKeyValue("partition", "default")
                .addKeyValue("reason", reason)
                .log("deregistering member");
        DeregisterRequest request = new DeregisterRequest(datacenter, name, "", "", "", Responses.NO_TOKEN);
        write(name, MessageType.DEREGISTER, request, () -> done.accept(true));
    }

    /** A write that fails is repeated with the member's next event, or by the next full pass. */
    private void write(String name, CommandType type, Record request, Runnable then) {
        consensus.apply(new Command(type, request), term).whenDone(outcome -> {
            reject(name, Submission.error(outcome));
            then.run();
        });
    }

    /** Records the error of the member's current update, if there is one. Thread-safe. */
    private void reject(String name, String error) {
        if (!error.isEmpty()) {
            errors.put(Names.lower(name), error);
        }
    }
}
