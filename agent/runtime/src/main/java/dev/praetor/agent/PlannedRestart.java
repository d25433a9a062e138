package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.cluster.ServerArrivals;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.connect.LeafFile;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.handler.agent.Reload;
import dev.praetor.agent.local.ResultFile;
import dev.praetor.agent.local.SavedResult;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.TestSpeedup;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.RestartNotice;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.RestartMethods;
import dev.praetor.server.members.ServerMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's side of a planned restart. It tells the servers, which then keep its node healthy for a while. When the
 * agent stops, it finishes its HTTP requests and saves its leaf certificates and check results, from which the next start
 * resumes. If the node may fail meanwhile, the results are not saved, but the other steps still run. Thread-safe.
 */
final class PlannedRestart {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** Long enough for an election. */
    private static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(10);

    private static final String UNSUPPORTED = "the servers do not support planned restarts, because they run Consul";

    private final AgentContext agent;
    private final LocalComponents local;

    private final MeshCertificates certificates;
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile boolean planned;

    /** From when the node stays healthy for one window, in seconds since the epoch; 0 if it may fail at any time. */
    private volatile long windowStart;

    PlannedRestart(AgentContext agent, LocalComponents local, MeshCertificates certificates) {
        this.agent = agent;
        this.local = local;
        this.certificates = certificates;
    }

    /** This is not a parameter of {@code agent/leave}, because Consul would ignore it and leave. */
    void register(AclGuard guard) {
        agent.routes
                .put("/v1/praetor/restart", "Shut down for a planned restart, without leaving")
                .handler(guard.agentWrite(_ -> handle()));
    }

    void install(HttpListeners listeners) {
        Path directory = agent.config.node().dataDirectory();
        if (directory != null) {
            agent.lifecycle.onStart(Start.DEFINITIONS, () -> certificates.resume(new LeafFile(directory).take()));
        }
        agent.lifecycle.onStop(Stop.DRAIN, () -> {
            if (stopped.getAndSet(true) || !planned) {
                return;
            }
            listeners.drain();
            if (directory != null) {
                new ResultFile(directory).save(windowStart == 0 ? List.of() : local.finalResults(), windowStart);
                new LeafFile(directory).save(certificates.saved());
            }
        });
    }

    /** The agent stops even if the client disconnects. Otherwise the response is among the requests that it finishes. */
    private Reply<Response> handle() {
        PendingReply<Response> response = new PendingReply<>();
        announce()
                .map(warnings -> Reload.withWarnings(Response.empty(), warnings))
                .whenDone(outcome -> {
                    response.complete(outcome);
                    agent.host.left().run();
                });
        return response;
    }

    boolean isPlanned() {
        return planned;
    }

    /** Prepares the stop. Never fails, and returns a warning if the servers will not keep the node healthy. */
    Reply<List<String>> announce() {
        planned = true;
        PendingReply<String> obstacle = new PendingReply<>();
        agent.timers.schedule(
                NOTICE_TIMEOUT,
                () -> obstacle.succeed("no leader responded within " + GoDuration.format(NOTICE_TIMEOUT)));
        Reply.defer(this::notifyServers)
                .whenDone(outcome -> obstacle.succeed(
                        switch (outcome) {
                            case Outcome.Success<String>(String reason) -> reason;
                            case Outcome.Failure<String>(Throwable cause) -> explain(cause);
                        }));
        return obstacle.map(PlannedRestart::report);
    }

    /** Returns why the node gets no restart window, or an empty string. */
    private Reply<String> notifyServers() {
        long now = agent.clock.wallMillis() / 1000;
        if (agent.config.node().server()) {
            if (isOnlyServer()) {
                windowStart = now;
            }
            return Reply.of("a server's node is not kept healthy during a restart");
        }
        if (agent.gossip.created().servers().areConsul()) {
            return Reply.of(UNSUPPORTED);
        }
        RestartNotice notice = new RestartNotice(
                agent.config.node().datacenter(),
                agent.config.node().name(),
                agent.nodeId,
                new WriteRequest(agent.tokens.ofAgent()));
        return agent.router.call(RestartMethods.PLAN, notice, Caller.SELF).map(response -> {
            if (!response.value()) {
                return "the leader does not know this agent as a live member";
            }
            windowStart = now;
            return "";
        });
    }

    /** While the only server is down, there is no leader that could mark its node as failed. */
    private boolean isOnlyServer() {
        return agent.pools().lan().members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT && ServerMember.of(member) != null)
                .allMatch(member -> member.name().equals(agent.config.node().name()));
    }

    private static String explain(Throwable cause) {
        ErrorCode code = ErrorCode.of(cause);
        if (code == ErrorCode.UNKNOWN_METHOD) {
            return UNSUPPORTED;
        }
        return cause.getMessage() + (code.isDenial() ? "; the agent token needs node:write on this node" : "");
    }

    private static List<String> report(String obstacle) {
        if (obstacle.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("window", GoDuration.format(RestartNotice.WINDOW))
                    .log("Exiting for a planned restart; the servers keep this node healthy");
            return List.of();
        }
        String warning = "The agent exits without leaving, but its node fails unless it is back within a few seconds: "
                + obstacle.replaceAll("\\s+", " ");
        LOG.warn(warning);
        return List.of(warning);
    }

    /**
     * Returns the check results of a planned restart whose window is still open. After any planned restart, this blocks
     * until a client agent has found a server, for up to {@code rpc_hold_timeout}. Its clients are already retrying, and
     * would get errors if it served them sooner.
     */
    static List<SavedResult> resume(AgentContext agent) {
        Path directory = agent.config.node().dataDirectory();
        ResultFile file = directory == null ? null : new ResultFile(directory);
        if (file == null || !file.exists()) {
            return List.of();
        }
        if (!agent.config.node().server()) {
            awaitServer(agent);
        }
        return file.take(agent.clock.wallMillis() / 1000, window(agent));
    }

    /** A failed member is removed after its own reconnect timeout, even during a restart. */
    private static Duration window(AgentContext agent) {
        Duration window = TestSpeedup.extend(RestartNotice.WINDOW);
        Duration reconnect = agent.config.get(GossipKeys.ADVERTISE_RECONNECT_TIMEOUT);
        return reconnect.isPositive() && reconnect.compareTo(window) < 0 ? reconnect : window;
    }

    private static void awaitServer(AgentContext agent) {
        CountDownLatch found = new CountDownLatch(1);
        agent.pools().lanEvents().add(new ServerArrivals(found::countDown));
        try {
            if (agent.gossip.created().servers().alive().isEmpty()
                    && !found.await(agent.config.get(RpcKeys.HOLD_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.warn("no server was found after the restart; starting without one");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
