package dev.praetor.interop.documents;

import static java.util.Objects.requireNonNull;

import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs agents behind NAT and a load balancer through faults. The steps are in {@code without-gossip/without-gossip.md}. */
@Tag("slow")
@Tag("soak")
final class AgentsWithoutGossipTest {

    @Test
    void agentsWorkBehindNatAndFailOnlyWhenTheyGoSilent(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path resources = Path.of(requireNonNull(AgentsWithoutGossipTest.class.getResource("/without-gossip"))
                .getPath());
        List.of("dig", "haproxy", "nft", "openssl").forEach(ExternalProgram::require);
        PageRun.installEnvoy(directory);
        Files.copy(resources.resolve("heartbeat.py"), directory.resolve("heartbeat.py"));

        PageRun.check(
                "without-gossip.md",
                Files.readString(resources.resolve("without-gossip.md")),
                directory,
                ExpectedOutput::matches);
    }
}
