package dev.praetor.model.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.verdict.CatalogHealth.Instance;
import dev.praetor.model.verdict.CatalogHealth.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class CatalogHealthTest {

    private static final Map<String, String> IDS = Map.of("own", "web", "node", "", "sidecar", "proxy");

    static List<String> cases() throws IOException {
        return sharedCases("catalog/serviceState");
    }

    static List<String> causeCases() throws IOException {
        return sharedCases("overview/causes");
    }

    private static List<String> sharedCases(String name) throws IOException {
        return Files.readAllLines(Path.of("../../agent/ui/src/page/" + name + ".cases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void agreesWithTheWebUi(String line) {
        List<String> parts = List.of(line.split(" \\| ", -1));
        List<String> nodes = parts.subList(1, parts.size());
        List<Instance> web = instances("web", "", nodes);
        List<Instance> proxies = instances("proxy", "web", nodes);
        List<Service> services = List.of(
                new Service("web", "", false, nodes.size(), web),
                new Service("proxy", "", true, nodes.size(), proxies));

        assertThat(List.of(
                        CatalogHealth.ofService("web", web, proxies), CatalogHealth.ofDatacenter(services, List.of())))
                .allSatisfy(health -> assertThat(health.services())
                        .extracting(service -> service.state().text())
                        .containsExactly(parts.getFirst()));
    }

    @ParameterizedTest
    @MethodSource("causeCases")
    void findsTheSameCausesAsTheWebUi(String line) {
        List<String> parts = List.of(line.split(" \\| ", -1));
        List<Failure> failures = parts.stream()
                .skip(1)
                .map(output -> new FailingCheck("n", "c", "web", "web", "", HealthState.CRITICAL, output, "", 0))
                .map(check -> new Failure("n", "web", check, null))
                .toList();
        assertThat(ServiceHealth.of("web", "", failures.size(), failures).causes())
                .hasSize(Integer.parseInt(parts.getFirst()));
    }

    /** Returns one instance on each node. */
    private static List<Instance> instances(String id, String destination, List<String> nodes) {
        return IntStream.range(0, nodes.size())
                .mapToObj(index -> new Instance(
                        new CatalogHealth.Key("", id, "n" + index, id),
                        new CatalogHealth.Key("", destination, "n" + index, destination),
                        FailingCheck.failing(Stream.of(nodes.get(index).split(" ", -1))
                                .map(CatalogHealthTest::check)
                                .filter(check -> List.of(id, "").contains(check.serviceId()))
                                .toList())))
                .toList();
    }

    private static HealthCheck check(String text) {
        String[] parts = text.split(":", 2);
        String id = Objects.requireNonNull(IDS.get(parts[0]));
        HealthCheckBuilder check =
                new HealthCheckBuilder().serviceId(id).checkId(text).status(HealthCheck.CRITICAL);
        return switch (parts[1]) {
            case "drained" ->
                check.checkId(id.isEmpty() ? "_node_maintenance" : "_service_maintenance:" + id)
                        .build();
            case "other-role" ->
                check.output("PostgreSQL db:5432: wrong role: the server is a replica")
                        .build();
            default -> check.status(parts[1]).build();
        };
    }
}
