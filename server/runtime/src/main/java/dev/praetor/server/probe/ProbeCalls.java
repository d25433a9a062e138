package dev.praetor.server.probe;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.probe.ProbeReports;
import dev.praetor.model.probe.ProbeSession;
import dev.praetor.model.probe.ProbeSync;
import dev.praetor.protocol.ProbeMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Both ends of the {@link ProbeMethods}, and their authentication. The leader calls itself directly. Thread-safe.
 *
 * <p>Only the leader may make a server send probes. It opens a session with a random secret, and the server calls the
 * leader that it knows from Raft to confirm that secret. Every later sync must carry it.
 */
final class ProbeCalls {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int SECRET_LENGTH = 36;

    private final String self;
    private final Consensus consensus;
    private final PeerCalls peers;
    private final ProbeWorker worker;

    /** The sessions that this server is opening as the leader, by server ID. */
    private final Map<String, ProbeSession> opening = new ConcurrentHashMap<>();

    ProbeCalls(ServerContext context, ProbeWorker worker) {
        this.self = context.settings().nodeId();
        this.consensus = context.consensus();
        this.peers = context.peers();
        this.worker = worker;
    }

    void register(ModuleRegistry registry) {
        registry.method(ProbeMethods.OPEN, (session, _) -> onOpen(session).map(Responses::unshared));
        registry.method(
                ProbeMethods.CONFIRM,
                (session, _) -> Reply.of(Responses.unshared(session.matches(opening.get(session.server())))));
        registry.method(ProbeMethods.SYNC, (request, _) -> onSync(request).map(Responses::unshared));
    }

    Reply<ProbeSession> open(String server) {
        ProbeSession session = new ProbeSession(self, server, UUID.randomUUID().toString());
        if (server.equals(self)) {
            worker.open(session);
            return Reply.of(session);
        }
        opening.put(server, session);
        PendingReply<Boolean> opened = new PendingReply<>();
        peers.call(server, ProbeMethods.OPEN, session, TIMEOUT).whenDone(outcome -> {
            opening.remove(server, session);
            opened.complete(outcome);
        });
        return opened.map(_ -> session);
    }

    Reply<ProbeReports> sync(ProbeSync request) {
        String server = request.session().server();
        return server.equals(self) ? onSync(request) : peers.call(server, ProbeMethods.SYNC, request, TIMEOUT);
    }

    private Reply<Boolean> onOpen(ProbeSession session) {
        if (!namesLeader(session)) {
            return Reply.failed(notFromLeader());
        }
        return peers.confirm(ProbeMethods.CONFIRM, session, TIMEOUT).map(confirmed -> {
            if (!confirmed) {
                throw notFromLeader();
            }
            worker.open(session);
            return true;
        });
    }

    private Reply<ProbeReports> onSync(ProbeSync request) {
        return namesLeader(request.session()) ? Reply.of(request).map(worker::sync) : Reply.failed(notFromLeader());
    }

    private boolean namesLeader(ProbeSession session) {
        return session.server().equals(self)
                && session.secret().length() == SECRET_LENGTH
                && !session.leader().isEmpty()
                && session.leader().equals(consensus.leadership().leaderId());
    }

    private static RpcException notFromLeader() {
        return new RpcException("only the leader may assign probes");
    }
}
