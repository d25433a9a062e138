package dev.praetor.testing;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests servers that are declared in fields with custom settings. */
class FieldsTest {

    private static final String TOKEN = "11111111-2222-3333-4444-555555555555";

    @RegisterExtension
    static final PraetorServer CLASS_SERVER = PraetorServer.create()
            .withAccessControl(TOKEN)
            .withConfiguration("service { name = \"configured\" }")
            .withConsulCommand("kv put app/colour blue");

    @RegisterExtension
    static final PraetorCluster CLUSTER = PraetorCluster.of(3);

    @RegisterExtension
    final PraetorServer testServer = PraetorServer.create().withConfiguration("{\"datacenter\": \"east\"}");

    @Test
    void settingsSurviveReset() {
        CLASS_SERVER.client().keys().put("app/colour", "red");
        CLASS_SERVER.reset();
        assertThat(CLASS_SERVER).hasKey("app/colour", "blue").hasHealthyService("configured");
        try (PraetorClient anonymous =
                PraetorClient.builder().addresses(CLASS_SERVER.uri().toString()).build()) {
            assertThatThrownBy(() -> anonymous.keys().put("a", "1")).isInstanceOf(RefusedException.class);
        }
    }

    @Test
    void instanceFieldHasItsOwnSettings() {
        assertThat(testServer.run("catalog datacenters").strip()).isEqualTo("east");
        assertThat(testServer.log()).contains("cluster leadership acquired");
    }

    @Test
    void resetRepairsCluster() {
        CLUSTER.isolate(0);
        CLUSTER.stop(1);
        CLUSTER.reset();
        CLUSTER.client(1).keys().put("b", "1");
        assertThat(CLUSTER.client(0).keys().get("b")).contains("1");
    }

    @Test
    void clusterSurvivesLeaderLoss() {
        CLUSTER.client(0).keys().put("a", "1");
        CLUSTER.isolate(0);
        CLUSTER.clock().advance(Duration.ofSeconds(2));
        CLUSTER.client(1).keys().put("a", "2");
        CLUSTER.stop(1);
        CLUSTER.heal();
        CLUSTER.clock().advance(Duration.ofSeconds(2));
        assertThat(CLUSTER.client(0).keys().get("a")).contains("2");
    }
}
