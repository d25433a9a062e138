package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The instance that {@code mirror/setup} chooses, and its wait for the first report. */
@Tag("slow")
@Tag("soak")
final class MirrorSetupTest {

    private static final String SETUP = "/usr/lib/praetor/mirror/setup nginx edge ";
    private static final String SERVICE = "/etc/praetor-mirror/edge/service.hcl";

    private TestAgent agent;
    private MirrorMachine machine;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        agent = TestAgent.dev(directory);
        agent.put("/v1/kv/edge/nginx.conf", "user www-data; events {}");
        machine = new MirrorMachine(directory.resolve("machine"), Map.of("CONSUL_HTTP_ADDR", agent.url(), "PORT", ""));
        machine.run(": >/etc/praetor-mirror/edge/token");
    }

    @AfterEach
    void stop() throws IOException {
        try (TestAgent _ = agent) {
            if (machine != null) {
                machine.close();
            }
        }
    }

    @Test
    void reportsForTheRegisteredInstanceBeforeItSucceeds() {
        machine.write(SERVICE, """
            # id = "comment"
            service {
              check { id = "check", name = "the } check", ttl = "1h" }
              /* id = "block", see http://example.com */
              id = "edge-3"
              name = "edge"
              tags = ["id", "tag"]
              meta = { id = "meta" }
            }
            """);
        String output = machine.run(SETUP);
        assertThat(reports()).contains("\"edge-3\"", "\"applied\"");

        String suggestion = output.lines().toList().getLast();
        assertThat(suggestion).contains("-token-file=/etc/praetor-mirror/edge/token");
        assertThat(machine.run(suggestion)).containsPattern("edge-3 .* applied");
    }

    @Test
    void needsAFlagToChooseAmongSeveralServices() {
        machine.write(SERVICE, "services = [{ name = \"public\" }, { name = \"admin\", id = \"admin-1\" }]");
        Result ambiguous = machine.attempt(SETUP);
        assertThat(ambiguous.status()).isEqualTo(1);
        assertThat(ambiguous.output()).contains("defines several services", "-service-id=ID");
        machine.run("test ! -e /etc/systemd/system/nginx.service.d");

        machine.run(SETUP + "-service-id admin-1");
        assertThat(reports()).contains("\"admin-1\"");
    }

    @Test
    void failsIfTheMirrorCannotReport() {
        // This ends the script's minute as soon as the mirror has tried.
        machine.write("/usr/local/bin/sleep", """
            #!/bin/sh
            [ -s /etc/praetor-mirror/edge/.praetor/report ] || exec /bin/sleep "$@"
            """);
        Result result = machine.attempt("chmod +x /usr/local/bin/sleep; " + SETUP);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains("Cannot report for edge: the instance is not registered", "There is no " + SERVICE);

        assertThat(machine.run("rm /usr/local/bin/sleep; " + SETUP + "-service-id="))
                .doesNotContain("Waiting");
    }

    private String reports() {
        return agent.get("/v1/praetor/config-reports").body();
    }
}
