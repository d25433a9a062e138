package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.Service;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a service is deregistered when the application process exits or is killed. */
@Tag("slow")
@Tag("soak")
final class ClientProcessTest {

    @TempDir
    private static Path directory;

    private static TestAgent agent;
    private static PraetorClient client;

    /** A minimal application that registers itself and runs until it is stopped. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) throws InterruptedException {
            PraetorClient.create()
                    .services()
                    .register(Service.named(arguments[0]).port(80))
                    .untilShutdown();
            System.out.println("registered");
            new CountDownLatch(1).await();
        }
    }

    @BeforeAll
    static void startAgent() {
        agent = TestAgent.dev(directory);
        client = PraetorClient.builder().addresses(agent.url()).build();
    }

    @AfterAll
    static void stopAgent() {
        client.close();
        agent.close();
    }

    private static Process startApplication(String service) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        service)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(agent.environment());
        Process process = builder.start();
        assertThat(process.inputReader().readLine()).isEqualTo("registered");
        assertThat(client.services().instances(service)).hasSize(1);
        return process;
    }

    @Test
    @DisplayName("untilShutdown() in a plain main deregisters on SIGTERM")
    void untilShutdownDeregistersOnSigterm() throws IOException, InterruptedException {
        Process application = startApplication("polite");
        application.destroy();
        application.waitFor();
        assertThat(agent.get("/v1/catalog/service/polite").body()).isEqualTo("[]");
    }

    /** Repeats a blocking query until the result is empty. Fails if a query times out without a change. */
    private static void awaitEmpty(String path, String wait) {
        HttpResponse<String> response = agent.get(path);
        while (!response.body().equals("[]")) {
            String index = response.headers().firstValue("X-Consul-Index").orElseThrow();
            response = agent.get(path + "&wait=" + wait + "&index=" + index);
            assertThat(response.headers().firstValue("X-Consul-Index"))
                    .as(path + " has not changed within " + wait)
                    .isNotEqualTo(Optional.of(index));
        }
    }

    @Test
    @DisplayName("After kill -9 the instance leaves those that are passing, and the catalog within two minutes")
    void killedProcessTurnsCriticalAndIsDeregistered() throws IOException {
        // This test waits for the real deregistration timeout.
        Profile.require("fault");
        startApplication("killed").destroyForcibly();
        awaitEmpty("/v1/health/service/killed?passing", "1m");
        assertThat(agent.get("/v1/catalog/service/killed").body()).contains("killed");
        awaitEmpty("/v1/catalog/service/killed?", "2m");
    }
}
