package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.doctor.Cures;
import dev.praetor.interop.doctor.Doctor;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios of {@code doctor} that need Consul's servers. */
@Tag("consul")
final class DoctorWithConsulTest {

    @TempDir
    private Path directory;

    @Test
    @Cures({
        Problem.SERVERS_NOT_CHECKED,
        Problem.STANDBY_MISMATCH,
        Problem.STANDBY,
        Problem.MIGRATION_CONFLICT,
        Problem.MIGRATION_PAUSED,
        Problem.CONSUL_SERVERS_IN_USE,
        Problem.CONSUL_SERVERS_REMAIN
    })
    void takeover() throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            Doctor client = new Doctor(datacenter
                    .startPraetorClient(datacenter.certificate("client"))
                    .environment());
            Fix unchecked = client.finds(Problem.SERVERS_NOT_CHECKED, "Check Consul's servers");
            unchecked.run();

            Machine server = datacenter.startStandbys(1).getFirst();
            Doctor doctor = new Doctor(server.environment());
            doctor.finds(Problem.TOO_FEW_SERVERS, "three standbys");
            assertThat(doctor.report()).extracting(Finding::id).doesNotContain("backup");

            Machine lax = datacenter.startStandbyWith("lax", "acl { default_policy = \"allow\" }");
            Fix mismatch = doctor.finds(Problem.STANDBY_MISMATCH, lax.name());
            lax.awaitExit();
            mismatch.run();
            mismatch.clears();

            consul.put("/v1/agent/service/register", "{\"Name\": \"nomad\"}");
            Fix standby = doctor.finds(Problem.STANDBY, "migrate run");
            standby.run("-max-pause=30s", "-settings-checked");
            standby.clears();

            Fix inUse = doctor.finds(Problem.CONSUL_SERVERS_IN_USE, "move its services");
            consul.put("/v1/agent/service/deregister/nomad", "");
            inUse.clears();

            consul.kill();
            try (ServerPortRelay relay = new ServerPortRelay(consul)) {
                recoverWithPeersFile(consul);
                Fix conflict = doctor.finds(Problem.MIGRATION_CONFLICT, "each side");
                conflict.runWith(directory.resolve("praetor.snap"));
                conflict.runWith("praetor");
                conflict.clears();

                // The phase lasts only milliseconds, so Consul must die before it receives the phase's first message.
                relay.beforeDelivery(() -> {
                    if (Machine.field(server.get("/v1/praetor/migration"), "Phase")
                            .equals("unsealing")) {
                        consul.kill();
                    }
                });
                Thread back = Thread.startVirtualThread(() -> doctor.run("migrate", "back", "-max-pause=30s"));
                Fix paused = doctor.finds(Problem.MIGRATION_PAUSED, "Keep a majority");
                consul.awaitExit();
                paused.run();
                paused.run();
                paused.clears();
                back.interrupt();
            }

            Fix remaining = doctor.finds(Problem.CONSUL_SERVERS_REMAIN, "force-leave");
            remaining.run();
            remaining.clears();
            unchecked.clears();
        }
    }

    @Test
    @Cures(Problem.TAKEOVER_UNVERIFIED)
    void takeoverWithoutAFinalSnapshot() throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            Machine server = datacenter.startStandbys(1).getFirst();
            Files.createFile(directory.resolve(server.name()).resolve("takeover"));

            assertThat(server.put(LoadedDatacenter.API + "/run", LoadedDatacenter.LONG_PAUSE))
                    .contains("unchecked", "cannot write");
            Fix unverified =
                    new Doctor(server.environment()).finds(Problem.TAKEOVER_UNVERIFIED, "removed the migration block");
            assertThat(server.log()).contains("failed to verify the takeover");

            consul.leave();
            server.kill();
            server.configure("migration { from_consul = false }").start();
            unverified.clears();
        }
    }

    private void recoverWithPeersFile(Machine consul) throws IOException {
        Path data = directory.resolve(consul.name());
        Files.writeString(data.resolve("raft/peers.json"), """
            [{"id": "%s", "address": "%s"}]
            """.formatted(
                        Files.readString(data.resolve("node-id")).strip(), consul.address("server")));
        consul.start();
    }
}
