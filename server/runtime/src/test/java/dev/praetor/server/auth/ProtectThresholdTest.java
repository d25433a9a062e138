package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.follow.FollowRequestBuilder;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.request.HealthFilter;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.server.TestPolicies;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.config.FindPolicies;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectThresholdTest {
    private static final String WEB = "'ServiceName': 'web', 'HealthFilterType': 2";

    private final AclServer acl = new AclServer();

    private record Row(String service, String node, String status, boolean tagged) {}

    @AfterEach
    void close() {
        acl.close();
    }

    private void register(Row row) {
        boolean maintenance = row.status().contains("maintenance");
        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': '%s', 'Address': '127.0.0.1', 'Service': {'ID': 's', 'Service': '%s', 'Tags': ['%s']},
            'Check': {'CheckID': '%s', 'Status': '%s', 'ServiceID': '%s'}
            """.formatted(
                        row.node(),
                        row.service(),
                        row.tagged(),
                        maintenance ? row.status() : "c",
                        maintenance ? "critical" : row.status(),
                        row.status().startsWith("_node") ? "" : "s"));
    }

    private void registerWeb(int passing, int total) {
        for (int number = 0; number < total; number++) {
            register(new Row("web", "n" + number, number < passing ? "passing" : "critical", true));
        }
    }

    private static ConfigEntryRequest threshold(String service, String value) {
        return TestPolicies.upsert(service, Map.of(ServicePolicy.PROTECT_THRESHOLD, value), AclServer.ROOT);
    }

    private void setThreshold(String service, String value) {
        acl.server.call(ConfigMethods.APPLY, threshold(service, value));
    }

    private IndexedCheckServiceNodes web() {
        return acl.asRoot(HealthMethods.SERVICE_NODES, WEB);
    }

    private static List<String> names(@Nullable List<CheckServiceNode> instances) {
        return Objects.requireNonNull(instances).stream()
                .map(instance -> Objects.requireNonNull(instance.node()).node())
                .toList();
    }

    @Test
    void aSuspectInstanceLeavesWithoutBringingBackAFailedOne() {
        registerWeb(2, 3);
        setThreshold("web", "0.5");

        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': 'n1', 'Address': '127.0.0.1', 'Check': {'CheckID': '_suspect:c', 'Status': 'critical', 'ServiceID': 's'}
            """);

        assertThat(names(web().nodes())).containsExactly("n0");
    }

    /** The rule in integer arithmetic, for the tagged instances that the token can see. */
    private static List<Row> expected(List<Row> rows, Set<String> healthy, int percent) {
        List<Row> counted = rows.stream()
                .filter(row -> row.tagged()
                        && row.node().startsWith("open")
                        && !row.status().contains("maintenance"))
                .toList();
        List<Row> kept =
                counted.stream().filter(row -> healthy.contains(row.status())).toList();
        return kept.size() * 100 < percent * counted.size() ? counted : kept;
    }

    @ParameterizedTest
    @SeedSource(count = 5)
    void randomCatalogsMatchTheModel(long seed) {
        Random random = new Random(seed);
        String secret = acl.secret("service_prefix '' { policy = 'read' } node_prefix 'open' { policy = 'read' }");
        List<String> statuses = List.of(
                "passing", "passing", "warning", "critical", "critical", "_node_maintenance", "_service_maintenance:s");
        List<String> all = new ArrayList<>();
        Set<String> protectedNodes = new HashSet<>();
        for (char service = 'a'; service <= 'p'; service++) {
            List<Row> rows = new ArrayList<>();
            for (int number = random.nextInt(11); number < 10; number++) {
                rows.add(new Row(
                        "S" + service,
                        (random.nextInt(5) == 0 ? "hidden" : "open") + service + number,
                        statuses.get(random.nextInt(statuses.size())),
                        random.nextInt(5) > 0));
            }
            rows.forEach(this::register);
            int percent = 25 * random.nextInt(5);
            if (percent > 0) {
                setThreshold("S" + service, Double.toString(percent / 100.0));
            }
            for (int filter : List.of(HealthFilter.NOT_CRITICAL, HealthFilter.ONLY_PASSING)) {
                Set<String> healthy =
                        filter == HealthFilter.ONLY_PASSING ? Set.of("passing") : Set.of("passing", "warning");
                List<Row> expected = expected(rows, healthy, percent);
                List<String> nodes = expected.stream().map(Row::node).toList();
                boolean skipped = expected.stream().anyMatch(row -> !healthy.contains(row.status()));
                IndexedCheckServiceNodes found = acl.call(
                        HealthMethods.SERVICE_NODES,
                        secret,
                        "'ServiceName': 's%s', 'HealthFilterType': %s, 'MergeCentralConfig': %s, %s"
                                .formatted(
                                        service,
                                        filter,
                                        random.nextBoolean(),
                                        random.nextBoolean()
                                                ? "'TagFilter': true, 'ServiceTags': ['true']"
                                                : "'Filter': 'true in Service.Tags'"));
                assertThat(names(found.nodes())).isEqualTo(nodes);
                assertThat(found.meta().isProtected() != null).isEqualTo(skipped);
                if (filter == HealthFilter.ONLY_PASSING) {
                    all.addAll(nodes);
                    protectedNodes.addAll(skipped ? nodes : List.of());
                }
            }
        }
        List<String> paged = new ArrayList<>();
        Bytes after = Bytes.EMPTY;
        do {
            assertThat(page(secret, new Paging(after, 0, true)).page().count()).isEqualTo(all.size() - paged.size());
            HealthPage page = page(secret, new Paging(after, random.nextInt(1, 5), false));
            assertThat(page.meta().isProtected() == null)
                    .isEqualTo(Collections.disjoint(names(page.nodes()), protectedNodes));
            paged.addAll(names(page.nodes()));
            after = page.page().next();
        } while (!after.isEmpty());
        assertThat(paged).isEqualTo(all);
    }

    private HealthPage page(String secret, Paging paging) {
        return acl.server.call(
                HealthMethods.ALL,
                new AllHealthRequest(
                        "",
                        null,
                        List.of("true"),
                        true,
                        paging,
                        new QueryOptionsBuilder().token(secret).build()));
    }

    @Test
    void aShareEqualToTheThresholdIsNotProtected() {
        registerWeb(7, 25);
        setThreshold("web", "0.28");
        assertThat(web().nodes()).hasSize(7);
        setThreshold("web", "0.281");
        assertThat(web().nodes()).hasSize(25);
    }

    @Test
    void aSidecarWhoseServiceMayBeInMaintenanceIsNotReturned() {
        setThreshold("web", "1");
        for (String type : List.of("alias", "tcp")) {
            acl.asRoot(CatalogMethods.REGISTER, """
                'Node': '%1$s', 'Address': '127.0.0.1',
                'Service': {'Kind': 'connect-proxy', 'Service': 'p', 'Port': 1,
                            'Proxy': {'DestinationServiceName': 'web'}},
                'Check': {'CheckID': 'c', 'Type': '%1$s', 'Status': 'critical', 'ServiceID': 'p'}
                """.formatted(type));
        }
        assertThat(names(acl.asRoot(HealthMethods.SERVICE_NODES, WEB + ", 'Connect': true")
                        .nodes()))
                .containsExactly("tcp");
    }

    @Test
    void onlyAChangeOfTheThresholdWakesBlockingQueries() {
        registerWeb(1, 3);
        assertWakes(() -> setThreshold("web", "0.5"), 3);
        long index = web().meta().index();
        setThreshold("other", "1");
        acl.server.call(
                ConfigMethods.APPLY,
                TestPolicies.upsert(
                        "web", Map.of(ServicePolicy.PROTECT_THRESHOLD, "0.5", "owner", "me"), AclServer.ROOT));
        assertThat(web().meta().index()).isEqualTo(index);
        assertWakes(() -> acl.server.call(ConfigMethods.DELETE, threshold("web", "0.5")), 1);
    }

    private void assertWakes(Runnable change, int instances) {
        String blocking = ", 'MinQueryIndex': " + acl.state().index();
        TestServer.Call<IndexedCheckServiceNodes> one =
                acl.start(HealthMethods.SERVICE_NODES, AclServer.ROOT, WEB + blocking);
        List<TestServer.Call<HealthPage>> many = Stream.of(
                        "'Passing': true, 'Tags': ['true']", "'Passing': true, 'Services': ['web']")
                .map(query -> acl.start(HealthMethods.ALL, AclServer.ROOT, query + blocking))
                .toList();
        assertThat(one.isDone()).isFalse();
        change.run();
        assertThat(one.value().nodes()).hasSize(instances);
        many.forEach(call -> assertThat(call.value().nodes()).hasSize(instances));
    }

    @Test
    void pastReadsAreUnaffectedSoStreamsDoNotResumeFromThem() {
        registerWeb(1, 3);
        assertThat(resume(acl.state().index())).isEqualTo(FollowResponse.ROWS);
        setThreshold("web", "0.5");
        long index = acl.state().index();
        QueryOptions past = new QueryOptionsBuilder()
                .token(AclServer.ROOT)
                .at(Long.toString(index))
                .build();
        assertThat(acl.server
                        .call(
                                HealthMethods.SERVICE_NODES,
                                passingWeb().options(past).build())
                        .nodes())
                .hasSize(1);
        assertThat(acl.server
                        .call(
                                HealthMethods.ALL,
                                new AllHealthRequest("", List.of("web"), null, true, Paging.NONE, past))
                        .nodes())
                .hasSize(1);
        assertThat(resume(index)).isEqualTo(FollowResponse.UNKNOWN);
        acl.server.call(ConfigMethods.DELETE, threshold("web", "0.5"));
        assertThat(resume(index)).isEqualTo(FollowResponse.UNKNOWN);
    }

    private static ServiceSpecificRequestBuilder passingWeb() {
        return new ServiceSpecificRequestBuilder().serviceName("web").healthFilterType(HealthFilter.ONLY_PASSING);
    }

    private String resume(long index) {
        FollowRequestBuilder request = new FollowRequestBuilder()
                .target(FollowTarget.of(passingWeb().build()))
                .options(new QueryOptionsBuilder().token(AclServer.ROOT).build());
        String permissions =
                acl.server.call(HistoryMethods.FOLLOW, request.build()).permissions();
        return acl.server
                .call(
                        HistoryMethods.FOLLOW,
                        request.knownPermissions(permissions).resumeFrom(index).build())
                .status();
    }

    @ParameterizedTest
    @CsvSource({
        "protect-threshold, 0",
        "protect-threshold, 1.01",
        "protect-threshold, -1",
        "protect-threshold, NaN",
        "protect-threshold, 0.5f",
        "protect-threshold, ''",
        "flap-window, 4999ms",
        "flap-window, 1h1s",
        "flap-window, 60",
        "flap-window, ''"
    })
    void invalidValuesAreRejectedFromClientsAndIgnoredInTheLog(String policy, String value) {
        ConfigEntryRequest write = TestPolicies.upsert("web", Map.of("praetor-" + policy, value), AclServer.ROOT);
        assertThat(acl.server.rejection(ConfigMethods.APPLY, write)).contains("praetor-" + policy, '"' + value + '"');
        assertThat(FindEntries.get(acl.state(), ServiceConfigEntry.KIND, "web")).isNull();

        acl.server.node.consensus().apply(new Command(MessageType.CONFIG_ENTRY, write), Consensus.ANY_TERM);
        assertThat(FindEntries.get(acl.state(), ServiceConfigEntry.KIND, "web")).isNotNull();
        assertThat(FindPolicies.anyIn(acl.state())).isFalse();
        registerWeb(0, 1);
        assertThat(web().nodes()).isEmpty();
    }
}
