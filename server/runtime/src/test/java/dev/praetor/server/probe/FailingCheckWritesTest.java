package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.CheckResult;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.TestFailures;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailingCheckWritesTest {

    /** A result copies the tags of its instance, which here exceed the limit for one write. */
    @Test
    void aResultThatCannotBeStoredHoldsUpNoOtherInItsBatch() {
        try (ProbeCluster probes = new ProbeCluster()) {
            List<String> ids =
                    IntStream.range(0, 20).mapToObj(number -> "web" + number).toList();
            ids.forEach(id -> probes.registerNode(id, true, Duration.ZERO));
            probes.advance(15);
            assertThat(ids).noneMatch(id -> probes.check(id).isCritical());
            setTags(probes, Collections.nCopies(200_000, "t"));

            probes.targets = (_, _) -> CheckResult.critical("down");
            probes.advance(15);
            assertThat(ids).filteredOn(id -> !probes.check(id).isCritical()).containsExactly("web7");
            assertThat(TestFailures.of(probes.leader()))
                    .singleElement()
                    .asString()
                    .contains("check \"web7\"", "too large");

            setTags(probes, List.of());
            probes.advance(6);
            assertThat(probes.check("web7").isCritical()).isTrue();
            assertThat(TestFailures.of(probes.leader())).isEmpty();
        }
    }

    private static void setTags(ProbeCluster probes, List<String> tags) {
        NodeService service =
                new NodeServiceBuilder().id("web7").service("web7").tags(tags).build();
        probes.leader()
                .call(
                        CatalogMethods.REGISTER,
                        new RegisterRequestBuilder()
                                .node("web7")
                                .address("127.0.0.1")
                                .skipNodeUpdate(true)
                                .service(service)
                                .build());
    }
}
