package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README of {@code examples/postgresql} with the example's own files. */
@Tag("slow")
@Tag("soak")
final class PostgresExampleTest {

    @Test
    void dnsAndHaproxyFollowAPromotion(@TempDir Path directory) throws IOException, InterruptedException {
        Postgres.binDirectory();
        List.of("psql", "haproxy", "dig").forEach(ExternalProgram::require);
        Path example = Executable.root().resolve("examples/postgresql");
        for (String file : List.of("agentless.hcl", "databases.sh", "haproxy.cfg", "policy.hcl", "services.hcl")) {
            Files.copy(example.resolve(file), directory.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Path page = example.resolve("README.md");
        PageRun.check(page.toString(), Files.readString(page), directory, ExpectedOutput::matches);
    }
}
