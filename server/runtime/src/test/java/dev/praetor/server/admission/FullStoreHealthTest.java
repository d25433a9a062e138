package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.server.FakeGossip;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks that the servers derive must fit into a full store. */
class FullStoreHealthTest {

    private final AdmissionCluster cluster = new AdmissionCluster();

    @BeforeEach
    void fill() {
        report("db-1", "passing", "Success (primary), system 7, timeline 1, started 1");
        report("db-2", "critical", "connection refused");
        cluster.servers.gossip.alive(FakeGossip.server("server-1", "1", 8301, Map.of(CapacityTag.TAG, "1")));
        cluster.leader.advance(Duration.ofSeconds(1));
        int keys = 0;
        for (String value : new String[] {"x".repeat(100_000), ""}) {
            while (!cluster.key("set", "data/" + keys, value).failed()) {
                keys++;
            }
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void report(String id, String status, String output) {
        cluster.register(ROOT, """
            'Service': {'ID': '%1$s', 'Service': 'db'}, 'Check': {'CheckID': '%1$s', 'ServiceID': '%1$s',
            'Type': 'postgresql', 'Status': '%2$s', 'Output': 'PostgreSQL db:5432: %3$s'}\
            """.formatted(id, status, output)).value();
    }

    @Test
    void aPromotionExcludesTheOldPrimary() {
        report("db-2", "passing", "Success (primary), system 7, timeline 2, started 2");
        assertThat(CatalogReads.check(cluster.state(), "n", "_excluded:db-1")).isNotNull();
    }

    @Test
    void theLeadersMarkIsAMarkerOnlyOnTheCheckedInstance() {
        HealthCheck check = Objects.requireNonNull(CatalogReads.check(cluster.state(), "n", "db-1"));
        HealthCheck mark = Suspicions.uncertain(check, "db-1", "");
        assertThat(Markers.subjectOf(mark, cluster.state())).isNotNull();
        assertThat(Markers.subjectOf(Suspicions.uncertain(check, "db-2", ""), cluster.state()))
                .isNull();
        assertThat(Markers.subjectOf(Suspicions.uncertain(mark, "db-1", ""), cluster.state()))
                .isNull();
    }
}
