package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs Python programs typical of service discovery tutorials against the packaged binary. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("soak")
class TutorialProgramsTest {

    private static final String CRASHED = "tutorial-crashed";

    @TempDir
    static Path directory;

    private static TestAgent agent;

    /** Kills one web service before the tests start, so that they overlap with the wait for its deregistration. */
    @BeforeAll
    static void installAndStart() {
        ExternalProgram.require("python3");
        ExternalProgram.copy("tutorials", directory);
        agent = TestAgent.dev(directory, AgentEnvironment.SHORT_INTERVALS);
        ExternalProgram.run(directory, agent.environment(), "python3", "-m", "venv", "venv");
        ExternalProgram.run(directory, agent.environment(), "venv/bin/pip", "install", "-q", "-r", "requirements.txt");
        Process crashed = webService(CRASHED, "15s");
        try {
            awaitCatalog("/v1/health/service/" + CRASHED + "?passing", "\"" + CRASHED + "\"");
        } finally {
            crashed.destroyForcibly();
        }
    }

    @Test
    @Order(1)
    void findsServicesWithSynchronousAndAsynchronousClients() {
        assertThat(python("discovery.py")).isEqualTo("requests\nhttpx\nasync httpx\n");
    }

    @Test
    @Order(2)
    void balancesCallsOverHealthyInstances() {
        assertThat(python("balancing.py")).isEqualTo("round robin\nrandom\nleast connections\nwithout the dead one\n");
    }

    @Test
    @Order(3)
    void storesAndWatchesConfiguration() {
        assertThat(python("configuration.py")).isEqualTo("values\nchanges\ncheck and set\n");
    }

    @Test
    @Order(4)
    void reportsTheHealthOfAllServices() {
        assertThat(python("report.py").lines().filter(line -> line.startsWith("consul ")))
                .singleElement()
                .satisfies(line -> assertThat(line.split(" +")).containsExactly("consul", "1", "0", "0"));
    }

    @Test
    @Order(5)
    void webServiceRegistersWhenItStartsAndLeavesWhenItIsStopped() {
        Process service = webService("tutorial-web", "10m");
        try {
            awaitCatalog("/v1/health/service/tutorial-web?passing", "\"tutorial-web\"");
        } finally {
            service.destroy();
        }
        awaitCatalog("/v1/catalog/service/tutorial-web", "[]");
    }

    /** Covers semantics.md row 5.9. */
    @Test
    @Order(6)
    void killedServiceIsDeregistered() {
        awaitCatalog("/v1/catalog/service/" + CRASHED, "[]");
    }

    private static String python(String program) {
        return ExternalProgram.run(directory, agent.environment(), "venv/bin/python", program);
    }

    private static Process webService(String name, String deregisterAfter) {
        try {
            ProcessBuilder builder = new ProcessBuilder(
                            "venv/bin/python",
                            "web_service.py",
                            name,
                            Integer.toString(Ports.free(1).getFirst()),
                            deregisterAfter)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(name + ".log").toFile());
            builder.environment().putAll(agent.environment());
            return builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void awaitCatalog(String path, String part) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(agent.get(path).body().strip()).contains(part));
    }
}
