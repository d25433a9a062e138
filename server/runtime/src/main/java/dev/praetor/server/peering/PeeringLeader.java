package dev.praetor.server.peering;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.reply.SerialOperations;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.PeeringCertificate;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.ca.provider.Work;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs peering on the leader: starts the streams, keeps the servers' certificate current, and loads restored peerings.
 * It does nothing in a cluster without peerings. Thread-safe.
 */
public final class PeeringLeader implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.peering");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration RENEWAL_CHECK_INTERVAL = Duration.ofMinutes(1);

    private final ServerContext context;
    private final Executor executor;
    private final PeerStreams.@Nullable Factory factory;
    private final SerialOperations maintenance;

    /** Written under this object's lock. */
    private volatile @Nullable PeerStreams streams;

    @GuardedBy("this")
    private long streamsTerm;

    /** Confined to the executor, like the timer. Zero unless this task is started. */
    private long term;

    private Timers.@Nullable Timeout timer;

    /** @param factory null if peering is disabled */
    public PeeringLeader(ServerContext context, Executor executor, PeerStreams.@Nullable Factory factory) {
        this.context = context;
        this.executor = executor;
        this.factory = factory;
        this.maintenance = new SerialOperations(executor);
    }

    /** Returns the streams, or null unless this server leads a cluster with peerings. */
    public @Nullable PeerStreams current() {
        return streams;
    }

    /**
     * Returns the streams of the current term, starting them if necessary.
     *
     * @throws NotLeaderException on a follower
     */
    public synchronized PeerStreams streams() {
        Leadership leadership = context.consensus().leadership();
        if (!leadership.leading()) {
            throw new NotLeaderException("node is not the leader");
        }
        if (factory == null) {
            throw new RpcException(ErrorCode.PEERING_DISABLED, PeeringErrors.DISABLED);
        }
        PeerStreams running = streams;
        if (running == null || streamsTerm != leadership.term()) {
            closeStreams();
            running = factory.create(context, executor, leadership.term());
            streamsTerm = leadership.term();
            streams = running;
            // The first pass must follow the assignment, or it could miss a commit.
            running.committed(ChangeSet.EMPTY);
        }
        return running;
    }

    /** Returns the servers' certificate, or null if none was issued. Works on any server. */
    public @Nullable PeeringCertificate certificate() {
        return PeeringTables.certificate(context.consensus().snapshot());
    }

    /** Called on the apply thread. */
    public void committed(ChangeSet changes) {
        PeerStreams running = streams;
        if (running != null) {
            running.committed(changes);
        }
        for (Change<?> change : changes.changes()) {
            Table<?> table = change.table();
            if (table == PeeringTables.PEERINGS || table == CaTables.ROOTS) {
                wake();
                return;
            }
        }
    }

    /** Checks soon whether there is work to do. */
    private void wake() {
        executor.execute(this::check);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        check();
    }

    @Override
    public void stop() {
        term = 0;
        cancelTimer();
        closeStreams();
    }

    private synchronized void closeStreams() {
        PeerStreams running = streams;
        streams = null;
        if (running != null) {
            running.close();
        }
    }

    private void check() {
        StateSnapshot state = context.consensus().snapshot();
        boolean restored = PeeringTables.hasRestoredRecords(state);
        if (term == 0
                || factory == null
                || (!restored && PeeringTables.all(state).isEmpty())) {
            return;
        }
        Reply<Boolean> loaded = restored ? write(PeeringSync.ADOPT, null) : Reply.of(true);
        loaded.map(_ -> streams())
                .then(_ -> ensureCertificate())
                .whenDone(outcome -> executor.execute(() -> checked(outcome)));
    }

    private void checked(Outcome<Boolean> outcome) {
        cancelTimer();
        if (term == 0) {
            return;
        }
        Duration delay = RENEWAL_CHECK_INTERVAL;
        if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
            LOG.atWarn()
                    .addKeyValue("error", cause.getMessage())
                    .log("failed to prepare the servers for peering; retrying");
            delay = RETRY_DELAY;
        }
        timer = context.timers().schedule(delay, this::wake);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /**
     * Issues the servers' certificate if there is none, its root is no longer active, it is not valid yet, or half
     * of its lifetime is over.
     */
    public Reply<Boolean> ensureCertificate() {
        return maintenance.submit(() -> context.meshCa().roots().then(roots -> {
            String name = PeeringCertificate.serverName(context.datacenter(), roots.trustDomain());
            PeeringCertificate stored = certificate();
            Instant now = Instant.ofEpochMilli(context.clock().wallMillis());
            boolean current = stored != null
                    && stored.serverName().equals(name)
                    && stored.rootId().equals(roots.activeRootId())
                    && stored.renewAt().isAfter(now)
                    && !Validity.isPostdated(Certificate.parse(stored.certPem()).notBefore(), now);
            return current ? Reply.of(true) : issue(name, roots).then(issued -> write(PeeringSync.CERTIFICATE, issued));
        }));
    }

    private Reply<PeeringCertificate> issue(String name, IndexedCARoots roots) {
        SubjectNames names = new SubjectNames(
                List.of(new SpiffeId.Server(roots.trustDomain(), context.datacenter()).uri()),
                List.of(name),
                List.of());
        return Work.on(context.tools().readExecutor(), () -> SigningKey.generate(KeySpec.DEFAULT))
                .then(key -> context.meshCa()
                        .sign(SigningRequest.forLeaf(key, names), Permissions.UNLIMITED)
                        .map(leaf -> new PeeringCertificate(
                                name,
                                leaf.certPem(),
                                key.pem(),
                                roots.activeRootId(),
                                leaf.validAfter()
                                        .plus(Duration.between(leaf.validAfter(), leaf.validBefore())
                                                .dividedBy(2)))));
    }

    private Reply<Boolean> write(String op, @Nullable PeeringCertificate certificate) {
        return context.proposals()
                .propose(PeeringStateModule.SYNC, new PeeringSync(op, "", null, null, certificate, null), "")
                .map(_ -> true);
    }
}
