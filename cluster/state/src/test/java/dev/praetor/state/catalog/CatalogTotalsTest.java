package dev.praetor.state.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Lists;
import dev.praetor.build.SeedSource;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthSummary;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.state.Machine;
import dev.praetor.state.table.Scope;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;

/** Compares the reads that rely on counts and totals with a scan of all instances. */
class CatalogTotalsTest {
    private static final List<String> KINDS = List.of("", "", "connect-proxy", "mesh-gateway", "api-gateway");

    private final Machine machine = new Machine();

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void change(Random random) {
        String node = "n" + random.nextInt(6);
        String id = "i" + random.nextInt(3);
        NodeService service = Machine.service(id, any(random, List.of("web", "Web", "db", "consul")))
                .kind(any(random, KINDS))
                .connect(new ServiceConnect(random.nextInt(4) == 0, null, null))
                .tags(List.of("t" + random.nextInt(4), "t" + random.nextInt(4)))
                .build();
        switch (random.nextInt(8)) {
            case 0 -> machine.deregister(node, "", "");
            case 1 -> machine.deregister(node, id, "");
            // The check fails the command after the service has been written.
            case 2 ->
                machine.register(
                        node,
                        service,
                        Machine.check("c", "passing").serviceId("missing").build());
            default ->
                machine.register(
                        node,
                        service,
                        Machine.check(id + random.nextInt(2), any(random, List.of("passing", "warning", "critical")))
                                .serviceId(id)
                                .build());
        }
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void followEveryWrite(long seed) throws RulesException {
        Random random = new Random(seed);
        for (int step = 0; step < 300; step++) {
            change(random);
            List<CheckServiceNode> all = machine.query(new ListAllCheckServiceNodes(Scope.LOCAL));
            assertUsage(all.stream().map(CheckServiceNode::service).toList());
            assertSummary(all);
            assertServices(
                    all,
                    IntStream.range(0, random.nextInt(7))
                            .mapToObj(node -> "n" + node)
                            .toList());
        }
    }

    private void assertUsage(List<NodeService> all) {
        ServiceUsage usage = machine.query(new CountUsage());
        assertThat(usage.connectServiceInstances())
                .hasSize(6)
                .allSatisfy((kind, count) -> assertThat(all)
                        .filteredOn(service -> kind.equals("connect-native")
                                ? service.connect().connectNative()
                                : service.kind().equals(kind))
                        .hasSize(count));
        assertThat(all)
                .filteredOn(service ->
                        service.kind().isEmpty() && !service.service().equals("consul"))
                .hasSize(usage.billableServiceInstances());
        assertThat(all)
                .as("the rows that the count visits")
                .filteredOn(service -> service.kind().endsWith("-gateway"))
                .hasSameSizeAs(CatalogReads.gateways(machine.snapshot()));
    }

    private void assertSummary(List<CheckServiceNode> all) {
        assertThat(machine.query(new SummarizeCatalog()).services()).allSatisfy(summary -> {
            List<String> worst = all.stream()
                    .filter(instance -> instance.service().service().equals(summary.name()))
                    .map(instance -> CatalogReads.health(
                            machine.snapshot(),
                            new ServiceInstance(instance.node().node(), instance.service())))
                    .toList();
            assertThat(summary)
                    .isEqualTo(new HealthSummary(
                            summary.name(),
                            worst.size(),
                            Collections.frequency(worst, "passing"),
                            Collections.frequency(worst, "warning"),
                            Collections.frequency(worst, "critical")));
        });
    }

    private void assertServices(List<CheckServiceNode> all, List<String> readable) throws RulesException {
        String rules = readable.stream()
                .map(node -> "node \"" + node + "\" { policy = \"read\" }\n")
                .collect(Collectors.joining("", "", "service_prefix \"\" { policy = \"read\" }"));
        Map<String, List<String>> expected = new HashMap<>();
        for (CheckServiceNode instance : all) {
            if (readable.contains(instance.node().node())) {
                expected.compute(
                        instance.service().service(),
                        (_, known) -> Lists.concat(
                                        Lists.orEmpty(known), instance.service().tags())
                                .stream()
                                .distinct()
                                .sorted()
                                .toList());
            }
        }
        assertThat(machine.query(new ListReadableServices(
                        Scope.LOCAL, Map.of(), Authorizer.of(List.of(RuleSet.parse(rules)), false))))
                .isEqualTo(new ListReadableServices.Result(
                        expected,
                        all.stream()
                                .anyMatch(instance ->
                                        !readable.contains(instance.node().node()))));
    }
}
