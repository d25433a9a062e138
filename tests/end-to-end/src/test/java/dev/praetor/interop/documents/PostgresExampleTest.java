package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Postgres;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The script prints how long each failover took. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void noWriteReachesAnOldPrimary(boolean agentless) throws IOException, InterruptedException {
        ExternalProgram.require("haproxy");
        edit("databases.sh", "fsync = off", "fsync = off\nmax_connections = 20");
        edit("services.hcl", "\"replica\"\n", "\"replica\"\n max_lag = \"1s\"\n");
        // Neither setting may hide the facts that the checks report.
        edit("agentless.hcl", "agentless {", "discard_check_output = true\ncheck_output_max_size = 10\nagentless {");
        String setup = setup();
        if (!agentless) {
            edit("agentless.hcl", "agent_api = true", "");
            setup = setup.replace("health/node/agentless", "health/state/any");
        }
        failOver(setup + "<!-- run: haproxy -q -db -f haproxy.cfg & -->\n", "HAProxy");
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void pgBouncerLeavesAFailedPrimary() throws IOException, InterruptedException {
        String recipe = pgBouncerRecipe().text();
        failOver(setup() + recipe.substring(0, recipe.indexOf("## Promote a replica")), "PgBouncer");
    }

    private void failOver(String setup, String proxy) throws IOException, InterruptedException {
        List.of("iptables", "python3").forEach(ExternalProgram::require);
        try (InputStream script = Objects.requireNonNull(getClass().getResourceAsStream("/postgresql/failover.py"))) {
            Files.copy(script, directory.resolve("failover.py"));
        }
        String page = setup + """
            <!-- run: python3 failover.py %s >failover.log -->
            <!-- run: ./databases.sh remove -->
            """.formatted(proxy);

        PageRun.check("the example's setup + failover.py", page, directory, ExpectedOutput::matches);
        System.out.print(Files.readString(directory.resolve("failover.log")));
    }

    private void edit(String file, String text, String replacement) throws IOException {
        Path path = directory.resolve(file);
        Files.writeString(path, Files.readString(path).replace(text, replacement));
    }

    private static String setup() throws IOException {
        String example = Files.readString(README);
        return example.substring(0, example.indexOf("## Connect through HAProxy"));
    }

    @Test
    void pgBouncerFollowsAPromotionThroughConsulTemplate() throws IOException, InterruptedException {
        ManualRun page = pgBouncerRecipe();

        PageRun.check("the example's setup + " + page, setup() + page.text(), directory, ExpectedOutput::matches);
    }

    private ManualRun pgBouncerRecipe() throws IOException {
        Path binary = Path.of(IntegrationsTest.binary("consul_template")).toAbsolutePath();
        Prerequisites.requireInstalled(Files.isExecutable(Path.of("/usr/sbin/pgbouncer")), "PgBouncer");
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("bin")).resolve("consul-template"), binary);
        return ManualRun.selected("postgresql").getFirst();
    }
}
