package dev.praetor.state.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.state.Indexed;
import dev.praetor.state.Machine;
import dev.praetor.state.table.Scope;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the health queries that skip most instances with those that join all of them. */
class IncrementalHealthTest {

    private final Machine machine = new Machine();

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void change(Random random, int nodes, String... statuses) {
        String node = any(random, "n", "N") + random.nextInt(nodes);
        String id = "i" + random.nextInt(3);
        String name = any(random, "web", "web", "web", "Web", "db");
        NodeService proxy = Machine.service("proxy-" + id, name + "-proxy")
                .kind("connect-proxy")
                .proxy(new ConnectProxyConfigBuilder()
                        .destinationServiceName(name)
                        .destinationServiceId(any(random, id, ""))
                        .build())
                .build();
        NodeService service =
                random.nextInt(3) == 0 ? proxy : Machine.service(id, name).build();
        switch (random.nextInt(16)) {
            case 0 -> machine.deregister(node, "", "");
            case 1 -> machine.deregister(node, id, "");
            case 2 -> machine.deregister(node, "", any(random, id, "disk"));
            case 3 ->
                machine.register(
                        node, Machine.check("disk", any(random, statuses)).build());
            case 4 -> machine.register(Machine.node(node).address("10.0.0.2").build());
            case 5 -> machine.reap(machine.index());
            default ->
                machine.register(
                        node,
                        service,
                        Machine.check(service.id(), any(random, statuses))
                                .serviceId(service.id())
                                .build());
        }
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void anUpdateEqualsAFullEvaluation(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 500; step++) {
            ListCheckServiceNodes query = new ListCheckServiceNodes("web", step % 2 == 0);
            List<CheckServiceNode> earlier = machine.query(query);
            long since = machine.index();
            for (int changes = random.nextInt(5); changes > 0; changes--) {
                change(random, 40, "passing", "critical");
            }
            Indexed<List<CheckServiceNode>> updated = query.update(machine.snapshot(), earlier, since);
            assertThat(updated).isEqualTo(query.run(machine.snapshot()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 3000})
    void anUpdateJoinsOnlyTheInstancesOfChangedNodes(int size) {
        for (int node = 0; node < size; node++) {
            machine.register("n" + node, Machine.service("web", "web").build());
        }
        ListCheckServiceNodes query = new ListCheckServiceNodes("web", false);
        List<CheckServiceNode> earlier = machine.query(query);
        long since = machine.index();
        machine.register("n100", Machine.check("disk", "critical").build());

        Set<CheckServiceNode> joined = Collections.newSetFromMap(new IdentityHashMap<>());
        joined.addAll(query.update(machine.snapshot(), earlier, since).value());
        earlier.forEach(joined::remove);
        assertThat(joined.size()).isEqualTo(1);
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void theSampleHasTheCountsOfAllReadableInstances(long seed) throws Exception {
        Random random = new Random(seed);
        Authorizer partial = Authorizer.of(List.of(RuleSet.parse("""
            node_prefix "" { policy = "read" }
            node "n1" { policy = "deny" }
            service_prefix "" { policy = "read" }
            service "db" { policy = "deny" }
            """)), false);
        for (int step = 0; step < 600; step++) {
            change(random, 4, "passing", "passing", "passing", "passing", "Passing", "warning", "critical");
            for (boolean hides : new boolean[] {false, true}) {
                var instances = machine.query(new ListAllCheckServiceNodes(Scope.LOCAL)).stream()
                        .filter(row -> !hides
                                || isReadable(row.node().node(), row.service().service()))
                        .toList();
                var checks = machine.query(new ListChecksInState("any", Map.of())).stream()
                        .filter(check -> !hides || isReadable(check.node(), check.serviceName()))
                        .toList();
                assertThat(machine.query(new CountHealth(hides ? partial : Authorizer.everything(), true))
                                .counts())
                        .isEqualTo(CatalogHealth.ofInstances(instances, checks).counts());
            }
        }
    }

    private static boolean isReadable(String node, String service) {
        return !node.equals("n1") && !service.equals("db");
    }
}
