package dev.praetor.agent.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.RequestLimits;
import dev.praetor.agent.config.RequestLimits.Mode;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RateClass;
import dev.praetor.rpc.CallOrigin;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Matches Consul 1.21.4: a burst of ten seconds' worth of calls, then the configured rate. */
class RpcRateLimiterTest {

    private static final String READ = "Catalog.ListNodes";
    private static final String WRITE = "KVS.Apply";

    private final ManualClock clock = new ManualClock();
    private final Metrics metrics = ManualMetrics.create();
    private RequestLimits limits = new RequestLimits(Mode.ENFORCING, 2, 1);
    private boolean leading = true;
    private final RpcRateLimiter limiter = new RpcRateLimiter(() -> limits, () -> leading, metrics, clock);

    /** Sends a call as the server port does, and returns its error, or null if it is allowed. */
    private @Nullable String error(String method) {
        List<Outcome<byte[]>> outcomes = new ArrayList<>();
        new LimitedCalls((_, body, _) -> Reply.of(body), limiter)
                .call(method, new byte[0], new CallOrigin(new InetSocketAddress(1), false))
                .whenDone(outcomes::add);
        return outcomes.getFirst() instanceof Outcome.Failure<byte[]>(Throwable cause) ? cause.getMessage() : null;
    }

    private int allowed(String method) {
        int count = 0;
        while (count < 1000 && error(method) == null) {
            count++;
        }
        return count;
    }

    @Test
    void allowsATenSecondBurstThenEnforcesTheRate() {
        assertThat(allowed(READ)).isEqualTo(20);
        assertThat(allowed(WRITE)).isEqualTo(10);
        clock.advance(Duration.ofSeconds(3));
        assertThat(allowed(READ)).isEqualTo(6);
        assertThat(allowed(WRITE)).isEqualTo(3);
    }

    @Test
    void reportsWhetherToRetryOnAnotherServer() {
        allowed(READ);
        allowed(WRITE);
        assertThat(error(READ)).isEqualTo("rate limit exceeded, try again later or against a different server");
        assertThat(error(WRITE))
                .isEqualTo(
                        "rate limit exceeded for operation that can only be performed by the leader, try again later");
        leading = false;
        assertThat(error(WRITE)).isEqualTo("rate limit exceeded, try again later or against a different server");
    }

    /** wire-grpc.md section 3.2 describes how client agents react to each status. */
    @Test
    void tellsGrpcClientsWhetherToRetryOnAnotherServer() {
        LimitedMethod method =
                new LimitedMethod((_, responder) -> responder.end(Status.OK), WRITE, RateClass.WRITE, limiter);
        Request request = new Request(new byte[0], Map.of(), new CallOrigin(new InetSocketAddress(1), false));
        RecordingResponder responder = new RecordingResponder();
        method.call(request, responder);
        allowed(WRITE);
        method.call(request, responder);
        leading = false;
        method.call(request, responder);
        assertThat(responder.codes).containsExactly(Code.OK, Code.UNAVAILABLE, Code.RESOURCE_EXHAUSTED);
    }

    /** Records the status codes of calls. */
    private static final class RecordingResponder implements Responder {

        private final List<Code> codes = new ArrayList<>();

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void send(byte[] messages) {}

        @Override
        public boolean isDrained() {
            return true;
        }

        @Override
        public void onDrained(Runnable listener) {}

        @Override
        public void onClosed(Runnable listener) {}

        @Override
        public void end(Status status) {
            codes.add(status.code());
        }

        @Override
        public void reset() {}
    }

    @Test
    void permissiveModeCountsWithoutRejecting() {
        limits = new RequestLimits(Mode.PERMISSIVE, 2, 1);
        assertThat(allowed(WRITE)).isEqualTo(1000);
        assertThat(new String(metrics.json(), StandardCharsets.UTF_8))
                .contains("consul.rpc.rate_limit.exceeded")
                .contains("\"limit_type\":\"global/write\"")
                .contains("\"op\":\"KVS.Apply\"")
                .contains("\"mode\":\"permissive\"");
    }

    @Test
    void appliesReloadedLimits() {
        limits = new RequestLimits(Mode.DISABLED, 2, 1);
        assertThat(allowed(WRITE)).isEqualTo(1000);
        limits = new RequestLimits(Mode.ENFORCING, Double.POSITIVE_INFINITY, 3);
        assertThat(allowed(READ)).isEqualTo(1000);
        assertThat(allowed(WRITE)).isEqualTo(30);
    }

    /** Methods that manage the servers or keep agents alive are exempt; every other method is a read or a write. */
    @Test
    void classifiesEveryMethod() {
        for (Method<?, ?> method : AllMethods.list()) {
            String name = method.name();
            boolean exempt = name.matches(
                    "(Status|Operator|FederationState)\\..*|Praetor\\.(SupportedFeatures|Server(Status|Settings)|Doctor|LeaderFindings|Recover.*|CompareReplicas|Replica(Report|Hashes)|.*Journal.*|.*Probes|Heartbeat|ReportAgents|ConfirmAgentReports|FindRivalAgent|(Plan|Expect)Restart)");
            boolean writes = name.matches(
                            "Catalog\\.(MaintenanceSetGuarded|Overdue)|Candidate\\.(Start|Store)|Peering\\.(GenerateToken|Establish|ExchangeSecret)|ClusterCA\\.(Rotate|Confirm)|Join\\.(TokenCreate|Enroll|AgentToken)|ACL\\.OIDC(AuthURL|Callback)|Praetor\\.((Report|Offer)Backups|(Offer|Adopt)Settings|Migration(Run|Back)|Rollback|SyncKeys|CheckSync|Erase(Object)?History|SetExpiringKey|FinishUpgrade|ForceLeave.*)")
                    || !name.equals("Join.Renew")
                            && name.matches(
                                    ".*(Apply|ApplyBatch|VIPs|Sign|SignIntermediate|Set|Delete|Clone|BootstrapTokens|Login|Logout|egister|Remove|RemovalDone|Update|Fire|Renew|InitialConfiguration)");
            clock.advance(Duration.ofMinutes(1));
            assertThat(allowed(name)).as(name).isEqualTo(exempt ? 1000 : writes ? 10 : 20);
        }
        assertThat(AllMethods.list())
                .extracting(Method::name)
                .contains("ConfigEntry.Apply", "ACL.TokenSet", "PreparedQuery.Execute");
        assertThat(allowed("Guessed.Name")).isEqualTo(1000);
    }
}
