package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringId;
import dev.praetor.model.peering.PeeringSecrets;
import dev.praetor.model.peering.SecretsWrite;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.peering.LeaderTerm;
import dev.praetor.server.peering.PeerStreams;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.system.Mark;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All replication streams of one leader term. Public methods are thread-safe; the rest runs on the leader's executor.
 */
public final class LeaderStreams implements PeerStreams {

    private static final Status NOT_LEADER =
            new Status(Code.FAILED_PRECONDITION, "node is not a leader anymore; cannot continue streaming");

    /** A dialer that reconnects may replace a stream that has been silent for this long. */
    private static final Duration REPLACEABLE_AFTER = Duration.ofSeconds(3);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final LeaderTerm leader;
    private final PeerConnector connector;
    private final ExportCatalog catalog;

    /** By peering ID, like the next collections. */
    private final Map<String, StreamActivity> activities = new ConcurrentHashMap<>();

    private final Map<String, PeerSession> sessions = new HashMap<>();
    private final Map<String, PeerDialer> dialers = new HashMap<>();
    private final Set<String> deleting = new HashSet<>();

    /** The lowercase names of the services that changed since the last pass. */
    private final Set<String> changed = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean reconfigured = new AtomicBoolean(true);
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile boolean closed;

    public LeaderStreams(ServerContext context, Executor executor, long term) {
        leader = new LeaderTerm(context, executor, term);
        connector = new PeerConnector(context.timers());
        catalog = new ExportCatalog(context.datacenter());
    }

    @Override
    public void committed(ChangeSet changes) {
        for (Change<?> change : changes.changes()) {
            if (change.row() instanceof Mark mark && mark.kind() == MarkKind.HEALTH) {
                changed.add(mark.name());
            } else if (affectsOffers(change)) {
                reconfigured.set(true);
            }
        }
        if (reconfigured.get() || !changed.isEmpty()) {
            schedule();
        }
    }

    private static boolean affectsOffers(Change<?> change) {
        Table<?> table = change.table();
        if (table == CatalogTables.SERVICES) {
            return isMeshMember(change.before()) || isMeshMember(change.after());
        }
        if (table == CatalogTables.SERVICE_NAMES) {
            return change.before() == null || change.after() == null;
        }
        return table == PeeringTables.PEERINGS || table == ConfigTables.ENTRIES || table == CaTables.ROOTS;
    }

    private static boolean isMeshMember(@Nullable Object row) {
        return row instanceof ServiceInstance instance
                && (!instance.service().kind().isEmpty()
                        || instance.service().connect().connectNative());
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            leader.executor().execute(this::pass);
        }
    }

    private void reconfigure() {
        reconfigured.set(true);
        schedule();
    }

    /** Takes the changes before it reads the state, so that a later commit always causes another pass. */
    private void pass() {
        scheduled.set(false);
        if (closed) {
            return;
        }
        boolean all = reconfigured.getAndSet(false);
        List<String> names = List.copyOf(changed);
        names.forEach(changed::remove);
        StateSnapshot state = leader.state();
        for (String name : names) {
            all |= catalog.isInfrastructure(name);
            byte[] resource = catalog.refresh(state, name);
            if (resource != null) {
                sessions.values().forEach(session -> session.outbox().update(name, resource));
            }
        }
        if (all) {
            followPeerings(state);
            Set<String> exported = new HashSet<>();
            for (PeerSession session : sessions.values()) {
                offer(state, session);
                exported.addAll(session.outbox().exported());
            }
            catalog.retain(exported);
        }
        List.copyOf(sessions.values()).forEach(PeerSession::flush);
    }

    private void offer(StateSnapshot state, PeerSession session) {
        ExportCatalog.Offer offer = catalog.offer(state, session.peering().name());
        session.outbox().offer(offer);
        session.outbox().offer(StreamProto.BUNDLE_URL, "roots", ExportCatalog.bundle(state));
        if (!session.peering().dials()) {
            session.outbox().offer(StreamProto.ADDRESSES_URL, "server-addrs", catalog.addresses(state));
        }
        activity(session.peering().id()).exported = offer.names();
    }

    /** Starts and ends streams to match the stored peerings. */
    private void followPeerings(StateSnapshot state) {
        for (PeerSession session : List.copyOf(sessions.values())) {
            Peering stored = PeeringTables.byId(state, session.peering().id());
            if (stored == null || !stored.isLive()) {
                sessions.remove(session.peering().id());
                session.terminate();
            } else if (!stored.peerId().equals(session.peering().peerId())) {
                session.close(new Status(Code.ABORTED, "the peering was established with another token"));
            }
        }
        Set<String> ids = new HashSet<>();
        Set<String> toDial = new HashSet<>();
        for (Peering peering : PeeringTables.all(state)) {
            ids.add(peering.id());
            if (peering.state().equals(Peering.DELETING)) {
                delete(peering.id());
            } else if (peering.isLive()
                    && peering.dials()
                    && !PeeringTables.secrets(state, peering.id()).active().isEmpty()) {
                toDial.add(peering.id());
            }
        }
        activities.keySet().retainAll(ids);
        dialers.forEach((id, dialer) -> {
            if (!toDial.contains(id)) {
                dialer.stop();
            }
        });
        dialers.keySet().retainAll(toDial);
        toDial.removeAll(dialers.keySet());
        for (String id : toDial) {
            PeerDialer dialer = new PeerDialer(leader, connector, id, activity(id), this::start);
            dialers.put(id, dialer);
            dialer.dial();
        }
    }

    private void delete(String id) {
        if (deleting.add(id)) {
            leader.propose(new Command(PeeringStateModule.DELETE, new PeeringId(id)), error -> {
                deleting.remove(id);
                if (!error.isEmpty()) {
                    leader.after(RETRY_DELAY, this::reconfigure);
                }
            });
        }
    }

    private void start(Peering peering, PeerLink link, Inbox inbox, Consumer<PeerSession> onEnd) {
        PeerSession session = new PeerSession(leader, peering, link, inbox, activity(peering.id()), ended -> {
            sessions.remove(peering.id(), ended);
            onEnd.accept(ended);
        });
        sessions.put(peering.id(), session);
        session.start();
        reconfigure();
    }

    /** Authenticates an incoming stream by its opening message, and starts its session or ends it. Thread-safe. */
    void accept(StreamProto.Open open, PeerLink link, Inbox inbox) {
        leader.executor().execute(() -> {
            Peering peering = PeeringTables.byId(leader.state(), open.peerId());
            if (closed) {
                link.close(NOT_LEADER);
            } else if (peering == null) {
                link.close(
                        new Status(Code.INVALID_ARGUMENT, "initial subscription for unknown PeerID: " + open.peerId()));
            } else if (peering.dials()) {
                link.close(new Status(
                        Code.INVALID_ARGUMENT,
                        "expected PeerID to be empty; the wrong end of peering is being dialed"));
            } else if (!peering.isLive()) {
                link.send(StreamProto.ENVELOPE.frame(StreamProto.Envelope.TERMINATED), () -> {});
                link.close(new Status(Code.ABORTED, "peering is marked as deleted: " + peering.id()));
            } else {
                authenticate(peering, open, link, inbox);
            }
        });
    }

    private void authenticate(Peering peering, StreamProto.Open open, PeerLink link, Inbox inbox) {
        PeeringSecrets secrets = PeeringTables.secrets(leader.state(), peering.id());
        boolean pending = PeeringSecrets.matches(secrets.pending(), open.streamSecretId());
        PeerSession previous = sessions.get(peering.id());
        if (!pending && !PeeringSecrets.matches(secrets.active(), open.streamSecretId())) {
            link.close(new Status(Code.PERMISSION_DENIED, PeeringErrors.BAD_STREAM_SECRET));
        } else if (pending) {
            // The new secret revokes the old one, and with it any stream that the old one opened.
            SecretsWrite activation = new SecretsWrite(peering.id(), open.streamSecretId(), "", open.remote());
            leader.propose(new Command(PeeringStateModule.SECRETS, activation), error -> {
                if (error.isEmpty()) {
                    replace(peering, link, inbox);
                } else {
                    link.close(new Status(Code.UNAVAILABLE, "failed to activate the stream secret: " + error));
                }
            });
        } else if (previous != null && previous.silence().compareTo(REPLACEABLE_AFTER) < 0) {
            link.close(new Status(
                    Code.UNKNOWN,
                    "failed to register stream: there is an active stream for the given PeerID "
                            + GoQuote.quote(peering.id())));
        } else {
            replace(peering, link, inbox);
        }
    }

    private void replace(Peering peering, PeerLink link, Inbox inbox) {
        PeerSession previous = sessions.get(peering.id());
        if (previous != null) {
            previous.close(new Status(Code.ABORTED, "the peer opened a new stream"));
        }
        if (closed) {
            link.close(NOT_LEADER);
        } else {
            start(peering, link, inbox, _ -> {});
        }
    }

    private StreamActivity activity(String id) {
        return activities.computeIfAbsent(id, _ -> new StreamActivity());
    }

    @Override
    public Peering withStatus(Peering peering) {
        StreamActivity activity = activities.get(peering.id());
        return activity == null ? peering : activity.describe(peering);
    }

    @Override
    public Reply<String> exchangeSecret(Peering peering, String establishmentSecret) {
        return new SecretExchanger(leader, connector, peering, establishmentSecret).run();
    }

    @Override
    public void close() {
        closed = true;
        connector.close();
        leader.executor().execute(() -> {
            dialers.values().forEach(PeerDialer::stop);
            List.copyOf(sessions.values()).forEach(session -> session.close(NOT_LEADER));
        });
    }
}
