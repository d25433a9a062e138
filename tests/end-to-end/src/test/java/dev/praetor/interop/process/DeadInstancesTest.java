package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * Runs 200 services with HTTP checks on one agent. An instance that dies or hangs must disappear from health and DNS
 * responses (semantics.md 5.1, 5.2). It reports how long that took, and the agent's CPU usage. A busy machine delays the
 * probes, so {@code CheckScheduleTest} checks their schedule with a manual clock.
 */
@Tag("slow")
@Tag("soak")
final class DeadInstancesTest {

    private static final int SERVICES = 200;
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @TempDir
    private Path directory;

    @Test
    void disappearFromHealthAndDns(TestReporter reporter) throws IOException {
        int dnsPort = Ports.free(1).getFirst();
        try (FakeInstance healthy = new FakeInstance();
                FakeInstance killed = new FakeInstance();
                FakeInstance hanging = new FakeInstance();
                TestAgent agent = TestAgent.start(directory, List.of("-dev", "-dns-port", Integer.toString(dnsPort)))) {
            SimpleResolver resolver =
                    new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort));
            register(agent, "killed", killed);
            register(agent, "hanging", hanging);
            for (int number = 2; number < SERVICES; number++) {
                register(agent, "healthy-" + number, healthy);
            }
            await().until(() -> passing(agent) == SERVICES
                    && isFound(agent, resolver, "killed")
                    && isFound(agent, resolver, "hanging"));

            long started = System.nanoTime();
            Duration cpu = cpu(agent);
            killed.kill();
            hanging.hang();
            await().pollInterval(Duration.ofMillis(50))
                    .until(() -> isGone(agent, resolver, "killed") && isGone(agent, resolver, "hanging"));

            double seconds = (System.nanoTime() - started) / 1e9;
            reporter.publishEntry("both instances gone after", "%.2f s".formatted(seconds));
            reporter.publishEntry(
                    "CPU of the agent with %d checks every %s".formatted(SERVICES, INTERVAL),
                    "%.0f ms/s".formatted(cpu(agent).minus(cpu).toMillis() / seconds));
            await().until(() -> passing(agent) == SERVICES - 2);
            assertThat(agent.get("/v1/health/checks/killed").body()).contains("critical", "connection refused");
            assertThat(agent.get("/v1/health/checks/hanging").body()).contains("critical", "deadline exceeded");
        }
    }

    private static void register(TestAgent agent, String name, FakeInstance instance) {
        String body = """
            {"Name": "%s", "Port": 8080, "Address": "127.0.0.1",
             "Check": {"HTTP": "%s", "Interval": "%ds", "Timeout": "%ds"}}
            """.formatted(name, instance.url(), INTERVAL.toSeconds(), TIMEOUT.toSeconds());
        assertThat(agent.put("/v1/agent/service/register", body).statusCode()).isEqualTo(200);
    }

    /** Returns the number of passing service checks, excluding the node's own check. */
    private static long passing(TestAgent agent) {
        return agent.get("/v1/health/state/passing").body().split("\"CheckID\":\\s*\"service:", -1).length - 1L;
    }

    private static boolean isFound(TestAgent agent, SimpleResolver resolver, String service) throws IOException {
        return passesHealth(agent, service) && servesDns(resolver, service);
    }

    private static boolean isGone(TestAgent agent, SimpleResolver resolver, String service) throws IOException {
        return !passesHealth(agent, service) && !servesDns(resolver, service);
    }

    private static boolean passesHealth(TestAgent agent, String service) {
        return agent.get("/v1/health/service/" + service + "?passing").body().contains("\"" + service + "\"");
    }

    private static boolean servesDns(SimpleResolver resolver, String service) throws IOException {
        Name name = Name.fromString(service + ".service.consul.");
        Message response = resolver.send(Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)));
        return !response.getSection(Section.ANSWER).isEmpty();
    }

    private static Duration cpu(TestAgent agent) {
        return agent.process().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
