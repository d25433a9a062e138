package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Postgres;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README of {@code examples/postgresql} with the example's own files, and the page that builds on it. */
@Tag("slow")
@Tag("soak")
final class PostgresExampleTest {

    private static final Path README = Executable.root().resolve("examples/postgresql/README.md");

    @TempDir
    private Path directory;

    @BeforeEach
    void copyExample() throws IOException {
        Postgres.binDirectory();
        List.of("psql", "dig").forEach(ExternalProgram::require);
        for (String file : List.of("agentless.hcl", "databases.sh", "haproxy.cfg", "policy.hcl", "services.hcl")) {
            Files.copy(README.resolveSibling(file), directory.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    void dnsAndHaproxyFollowAPromotion() throws IOException, InterruptedException {
        ExternalProgram.require("haproxy");
        PageRun.check(README.toString(), Files.readString(README), directory, ExpectedOutput::matches);
    }

    @Test
    void pgBouncerFollowsAPromotionThroughConsulTemplate() throws IOException, InterruptedException {
        Path binary = Path.of(IntegrationsTest.binary("consul_template")).toAbsolutePath();
        Prerequisites.requireInstalled(Files.isExecutable(Path.of("/usr/sbin/pgbouncer")), "PgBouncer");
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("bin")).resolve("consul-template"), binary);
        String example = Files.readString(README);
        String setup = example.substring(0, example.indexOf("## Connect through HAProxy"));
        ManualRun page = ManualRun.selected("postgresql").getFirst();

        PageRun.check("the example's setup + " + page, setup + page.text(), directory, ExpectedOutput::matches);
    }
}
