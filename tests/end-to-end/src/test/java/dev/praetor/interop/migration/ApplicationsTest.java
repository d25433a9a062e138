package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the migration guide in both directions while applications use Consul's client agents. */
@Tag("consul")
final class ApplicationsTest {

    @Test
    void leadersStayAndNoDnsQueryOrMeshRequestFails(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory);
                Applications applications = new Applications(directory);
                Probes probes = new Probes()) {
            List<Machine> consul = datacenter.startConsul(3);
            List<Machine> clients = List.of(datacenter.startClient(), datacenter.startClient());
            Machine client = clients.getFirst();
            startAndProbe(applications, clients, probes);
            List<String> holders = lockHolders(client);
            Consumer<String> verify = stage -> {
                probes.verify(stage);
                eventually(() -> assertThat(lockHolders(client)).as(stage).isEqualTo(holders));
            };
            datacenter.assertReady(client);

            List<Machine> praetor = datacenter.startStandbys(3);
            Machine server = praetor.getFirst();
            datacenter.assertReady(server);
            verify.accept("standby");

            datacenter.migrate("run");
            assertThat(server.run("doctor").output()).containsPattern("warn +migration .*dc1-consul1");
            verify.accept("active");

            consul.forEach(Machine::leave);
            eventually(() -> assertThat(server.get("/v1/praetor/doctor")).doesNotContain("\"migration\""));
            // This needs a certificate from Praetor, and an update of the running sidecar's intentions.
            int later = applications.startCaller(client, "later");
            probes.add("mesh with a new certificate", () -> applications.expect(200, later, "/"));
            verify.accept("retired");

            consul.forEach(
                    old -> old.configure(MigratingDatacenter.join(praetor)).start());
            eventually(() -> assertThat(server.get("/v1/praetor/migration").split("\"Following\":true", -1))
                    .hasSize(4));
            verify.accept("returned");

            datacenter.migrate("back");
            verify.accept("back");

            praetor.forEach(Machine::leave);
            applications.startCaller(client, "last");
            verify.accept("removed");
        }
    }

    private static void startAndProbe(Applications applications, List<Machine> clients, Probes probes)
            throws IOException {
        List<String> agents =
                clients.stream().map(client -> client.address("http")).toList();
        int primary = applications.startPatroni(agents.getFirst(), "primary");
        int replica = applications.startPatroni(agents.getLast(), "replica");
        List<Integer> vaults = applications.startVaults(agents).ports();
        applications.startApi(clients.getLast());
        int upstream = applications.startCaller(clients.getFirst(), "web");

        probes.add("Patroni", () -> {
            applications.expect(200, primary, "/primary");
            applications.expect(200, replica, "/replica");
        });
        probes.add("Vault", () -> {
            applications.expect(200, vaults.getFirst(), "/v1/sys/health");
            applications.expect(429, vaults.getLast(), "/v1/sys/health");
        });
        probes.add("mesh", () -> applications.expect(200, upstream, "/"));
        for (Machine client : clients) {
            for (String service : List.of("api", "active.vault", "master.db")) {
                ThrowingRunnable lookUp = () ->
                        assertThat(client.resolve(service + ".service.consul")).containsExactly("127.0.0.1");
                eventually(lookUp);
                probes.add("DNS for " + service + " on " + client.name(), lookUp);
            }
        }
    }

    /** Returns each lock's session, with the indexes that would change if it were released and acquired again. */
    private static List<String> lockHolders(Machine agent) throws IOException {
        List<String> holders = new ArrayList<>();
        for (String key : List.of("vault/core/lock", "service/db/leader")) {
            JsonNode entry = new ObjectMapper()
                    .readTree(agent.get("/v1/kv/" + key + "?consistent"))
                    .required(0);
            holders.add(entry.required("Session") + " " + entry.required("LockIndex") + " "
                    + entry.required("CreateIndex"));
        }
        return holders;
    }
}
