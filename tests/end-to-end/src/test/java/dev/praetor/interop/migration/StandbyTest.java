package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.interop.xds.RawCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three standbys beside three real Consul servers, before any takeover. */
@Tag("consul")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class StandbyTest {
    private @Nullable MigratingDatacenter datacenter;
    private List<Machine> consul;
    private List<Machine> standbys;
    private Machine standby;

    @BeforeAll
    void start(@TempDir Path directory) {
        datacenter = new MigratingDatacenter(directory);
        consul = datacenter.startConsul(3);
        standbys = datacenter.startStandbys(3);
        standby = standbys.getFirst();
    }

    @AfterAll
    void stop() {
        if (datacenter != null) {
            datacenter.close();
        }
    }

    @Test
    void relaysItsOwnHttpAndDns() throws IOException {
        for (Machine server : standbys) {
            server.put("/v1/kv/relayed", server.name());
            assertThat(consul.getFirst().get("/v1/kv/relayed?raw")).isEqualTo(server.name());
            await().untilAsserted(() ->
                    assertThat(server.get("/v1/kv/relayed?raw&stale")).isEqualTo(server.name()));
            assertThat(server.get("/v1/status/leader"))
                    .isEqualTo(consul.getFirst().get("/v1/status/leader"));
        }
        consul.getFirst().put("/v1/catalog/register", """
            {"Node": "db", "Address": "127.0.0.9", "Service": {"Service": "db"}}\
            """);
        await().untilAsserted(
                        () -> assertThat(standby.resolve("db.service.consul")).containsExactly("127.0.0.9"));
    }

    @Test
    void resolvesTokensAtConsul() {
        String token = Machine.field(consul.getFirst().put("/v1/acl/token", """
            {"ServiceIdentities": [{"ServiceName": "web"}]}\
            """), "SecretID");
        String register = "/v1/agent/service/register?token=" + token;
        standby.put(register, "{\"Name\": \"web\"}");
        assertThat(standby.send("PUT", register, "{\"Name\": \"other\"}").statusCode())
                .isEqualTo(403);
        assertThat(standby.send("PUT", "/v1/kv/denied?token=" + token, "").statusCode())
                .isEqualTo(403);
        assertThat(standby.send("GET", "/v1/agent/self?token=unknown", "").body())
                .contains("ACL not found");
        eventually(() ->
                assertThat(consul.getFirst().get("/v1/catalog/service/web")).contains(standby.name()));
    }

    @Test
    void doctorDoesNotSuggestARollingUpgradeOfConsul() {
        eventually(() -> assertThat(standby.get("/v1/praetor/doctor")).contains("All responding servers run"));
    }

    @Test
    void relaysGrpcOnTheServerPort() {
        consul.getFirst().call("POST", "/v1/peering/token", "{\"PeerName\": \"piped\"}");
        assertThat(standby.get("/v1/peerings")).contains("piped");
    }

    @Test
    void relaysSnapshots() {
        consul.getFirst().put("/v1/kv/saved", "before");
        standby.run("snapshot", "save", "standby.snap").assertSuccess();
        consul.getFirst().put("/v1/kv/saved", "after");
        standby.run("snapshot", "restore", "standby.snap").assertSuccess();
        assertThat(consul.getFirst().get("/v1/kv/saved?raw")).isEqualTo("before");
    }

    @Test
    void relaysAutoEncrypt() {
        Objects.requireNonNull(datacenter).startAutoEncryptClient(standby).put("/v1/kv/encrypted", "yes");
    }

    @Test
    void rejectsCallsOnTheExternalGrpcPort() {
        ManagedChannel channel = Grpc.newChannelBuilder(standby.address("grpc"), InsecureChannelCredentials.create())
                .build();
        try (RawCall call = new RawCall(channel, PublicMethods.DATAPLANE_FEATURES, Machine.TOKEN)) {
            assertThat(call.send(new MessageWriter()).finish().end())
                    .startsWith("UNAVAILABLE: this server is a standby");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void joinsTheWanPoolAndStaysANonVoter() {
        Machine leader = MigratingDatacenter.leaderOf(consul);
        eventually(() -> assertThat(leader.get("/v1/agent/members?wan=1")).contains(standby.name()));
        eventually(() -> assertThat(leader.log()).contains("must remain a non-voter"));
        assertThat(leader.run("operator", "raft", "list-peers").assertSuccess().lines())
                .filteredOn(line -> line.contains("praetor"))
                .hasSize(3)
                .allMatch(line -> line.contains(" false "));
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void resolvesTheDoctorsTokenAtConsulWithoutItsOwnLeader() {
        standbys.forEach(Machine::kill);
        standby.start();

        eventually(() -> standby.get("/v1/praetor/doctor"));
        assertThat(standby.send("GET", "/v1/praetor/doctor?token=unknown", "").statusCode())
                .isEqualTo(403);

        standbys.stream().skip(1).forEach(Machine::start);
        standbys.forEach(server -> eventually(() -> server.get("/v1/praetor/migration")));
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void followsConsulsNewLeader() {
        Machine leader = MigratingDatacenter.leaderOf(consul);
        leader.kill();
        assertThat(standby.get("/v1/catalog/nodes?stale")).contains(standby.name());
        eventually(() -> standby.put("/v1/kv/elected", "yes"));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void leavingUndoesTheStandby() {
        standbys.forEach(Machine::leave);
        Machine leader = MigratingDatacenter.leaderOf(consul);
        eventually(() -> {
            assertThat(leader.get("/v1/operator/raft/configuration")).doesNotContain("praetor");
            assertThat(leader.get("/v1/catalog/nodes")).doesNotContain("-praetor");
        });
        leader.put("/v1/kv/alone", "yes");
    }
}
