package dev.praetor.agent.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.RequestLimits;
import dev.praetor.agent.config.RequestLimits.Mode;
import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.server.route.AllMethods;
import dev.praetor.server.route.Method;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The figures of a Consul 1.21.4: ten seconds' worth of calls at once, then as many as the rate says. */
class RpcRateLimiterTest {

    private static final String READ = "Catalog.ListNodes";
    private static final String WRITE = "KVS.Apply";

    private final ManualClock clock = new ManualClock();
    private final Metrics metrics =
            new Metrics(new MetricNames("consul", "", List.of(), true), clock, new ManualTimers(clock));
    private RequestLimits limits = new RequestLimits(Mode.ENFORCING, 2, 1);
    private boolean leading = true;
    private final RpcRateLimiter limiter = new RpcRateLimiter(() -> limits, () -> leading, metrics, clock);

    private int allowed(String method) {
        int count = 0;
        while (count < 1000 && limiter.refusal(method, "127.0.0.1:1") == null) {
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
        assertThat(limiter.refusal(READ, ""))
                .isEqualTo("rate limit exceeded, try again later or against a different server");
        assertThat(limiter.refusal(WRITE, ""))
                .isEqualTo(
                        "rate limit exceeded for operation that can only be performed by the leader, try again later");
        leading = false;
        assertThat(limiter.refusal(WRITE, ""))
                .isEqualTo("rate limit exceeded, try again later or against a different server");
    }

    /** What a status tells a client agent is in wire-grpc.md section 3.2. */
    @Test
    void tellsGrpcClientsWhetherToRetryOnAnotherServer() {
        LimitedMethod method = new LimitedMethod((_, responder) -> responder.end(Status.OK), WRITE, limiter);
        Request request = new Request(new byte[0], Map.of(), new CallOrigin(new InetSocketAddress(1), false));
        Ended responder = new Ended();
        method.call(request, responder);
        allowed(WRITE);
        method.call(request, responder);
        leading = false;
        method.call(request, responder);
        assertThat(responder.codes).containsExactly(Code.OK, Code.UNAVAILABLE, Code.RESOURCE_EXHAUSTED);
    }

    /** Keeps how calls ended. */
    private static final class Ended implements Responder {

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

    /** Those about the servers themselves are never refused; each other method that exists has its kind. */
    @Test
    void classifiesEveryMethod() {
        for (Method<?, ?> method : AllMethods.list()) {
            String name = method.name();
            boolean exempt = name.matches("(Status|Operator|FederationState)\\..*|Praetor.SupportedFeatures");
            boolean writes = name.matches(
                    ".*(Apply|Set|Delete|Clone|BootstrapTokens|Login|Logout|egister|Remove|RemovalDone|Update|Fire|Renew)");
            clock.advance(Duration.ofMinutes(1));
            assertThat(allowed(name)).as(name).isEqualTo(exempt ? 1000 : writes ? 10 : 20);
        }
        assertThat(AllMethods.list())
                .extracting(Method::name)
                .contains("ConfigEntry.Apply", "ACL.TokenSet", "PreparedQuery.Execute");
        assertThat(allowed("Guessed.Name")).isEqualTo(1000);
    }
}
