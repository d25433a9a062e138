package dev.praetor.interop.documents;

import dev.praetor.interop.agent.PatroniNode;
import dev.praetor.interop.cloud.IsolatedScript;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real Patroni, Vault and Nomad do not notice that servers fail and client agents restart. */
@Tag("slow")
@Tag("soak")
final class ApplicationAvailabilityTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void patroniKeepsItsPrimaryVaultStaysActiveAndNomadRestartsNoTask() throws IOException {
        String vault = IntegrationsTest.binary("vault");
        String nomad = IntegrationsTest.binary("nomad");
        IntegrationsTest.extractPage(directory);
        String settings = """
            scope: batman
            consul: {host: "127.0.0.5:8500", register_service: true, checks: [serfHealth]}
            """;
        // Patroni's defaults, with a shorter cycle.
        String timing = "{ttl: 30, loop_wait: 2, retry_timeout: 10}";
        new PatroniNode("first", 5432, 8008).configure(directory, settings, timing);
        new PatroniNode("second", 5433, 8009).configure(directory, settings, timing);

        System.out.println(IsolatedScript.assertPasses(
                Duration.ofMinutes(14), Path.of("integrations", "availability.sh"), directory, vault, nomad));
    }
}
