package dev.praetor.interop.migration;

import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts third-party programs on Consul, and keeps them running through a takeover and a restore. After each, they must
 * see the right data, stay about as quiet as on Consul, follow a change, and hand over their locks.
 */
@Tag("consul")
final class ProgramsTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void workThroughAConsulClientAgent() throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            datacenter.startConsul(1);
            takeOverAndRestore(datacenter, datacenter.startClient());
        }
    }

    @Test
    void workThroughAPraetorClientAgent() throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            datacenter.startConsul(1);
            takeOverAndRestore(datacenter, datacenter.startPraetorClient(datacenter.certificate("client")));
        }
    }

    private void takeOverAndRestore(MigratingDatacenter datacenter, Machine agent) throws IOException {
        try (AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions();
                Programs programs = new Programs(directory, agent)) {
            programs.change();
            start(programs, agent);
            int original = programs.change();
            Programs.Window baseline = programs.baseline(original);

            Machine server = datacenter.startStandbys(1).getFirst();
            datacenter.migrate("run");
            datacenter.consulServers().forEach(Machine::leave);
            // Count before any change, because a write gives a key a new index and would end a busy loop.
            softly.assertThat(programs.busierThan(baseline, "after the takeover", original))
                    .as("busy after the takeover")
                    .isEmpty();
            programs.handOver();
            int saved = programs.change();

            server.run("snapshot", "save", "backup.snap").assertSuccess();
            programs.change();
            server.run("snapshot", "restore", "backup.snap").assertSuccess();
            programs.awaitValue(saved);
            softly.assertThat(programs.busierThan(baseline, "after the restore", saved))
                    .as("busy after the restore")
                    .isEmpty();
            programs.handOver();
            programs.change();
        }
    }

    private static void start(Programs programs, Machine agent) throws IOException {
        programs.start("Spring Cloud Consul", "http", LibraryPrograms::springCloud);
        programs.start("Node's consul", "http", LibraryPrograms::node);
        programs.start("Kiwi's consul-client", "http", LibraryPrograms::kiwi);
        programs.start("Praetor's Java client", "http", LibraryPrograms::praetorClient);
        programs.start("Traefik", "http", DiscoveryPrograms::traefik);
        programs.start("Prometheus", "http", DiscoveryPrograms::prometheus);
        programs.start("consul-template", "http", DiscoveryPrograms::consulTemplate);
        programs.start("HAProxy", "dns", DiscoveryPrograms::haproxy);
        programs.start("Envoy", "grpc", (applications, port) -> DiscoveryPrograms.envoy(applications, port, agent));
        programs.start("Nomad", "http", NomadProgram::new);
        programs.start("OpenTofu", "http", StoragePrograms::openTofu);
        programs.start("Vault", "http", StoragePrograms::vault);
        programs.start("Patroni", "http", StoragePrograms::patroni);
    }
}
