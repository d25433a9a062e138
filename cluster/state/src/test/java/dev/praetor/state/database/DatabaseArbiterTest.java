package dev.praetor.state.database;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.state.Machine;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each database has its own node, and an instance whose ID is the service's name. */
class DatabaseArbiterTest {

    private Machine machine = new Machine();

    @BeforeEach
    void finishUpgrade() {
        ClusterVersion.V5
                .names()
                .forEach(name -> machine.apply(MessageType.SYSTEM_METADATA, UsedFeatures.store(new Feature(name))));
    }

    @Test
    void promotionReplacesThePrimaryInOneWrite() {
        primary("a", 1);
        primary("b", 2);
        assertThat(listed("rw")).containsExactly("b");
        assertThat(machine.indexOf(new ListCheckServiceNodes("rw", false))).isEqualTo(machine.index());
        assertThat(exclusion("a"))
                .isEqualTo("Old primary: it is on timeline 1, but a promotion has started timeline 2");
        assertThat(DatabaseArbiter.extraPrimaries(machine.snapshot())).containsExactly("rw");
    }

    @Test
    void oldPrimaryStaysOutAfterBothHaveFailedAndDeregistered() {
        primary("a", 1);
        primary("b", 2);
        fail("b");
        assertThat(listed("rw")).isEmpty();
        machine.deregister("a", "", "");
        machine.deregister("b", "", "");
        primary("a", 1);
        assertThat(listed("rw")).isEmpty();
    }

    @Test
    void outputWithoutFactsKeepsTheLastOnes() {
        primary("a", 1);
        report("a", "rw", "passing", "no connection slot is free for the check (SQLSTATE 53300)");
        primary("b", 2);
        assertThat(listed("rw")).containsExactly("b");
        fail("a");
        assertThat(exclusion("a")).isEmpty();
        report("a", "rw", "warning", "i/o timeout");
        assertThat(listed("rw")).containsExactly("b");
    }

    @Test
    void rebuiltOrUnarbitratedPrimaryReturns() {
        primary("a", 1);
        primary("b", 2);
        primary("a", 3);
        assertThat(listed("rw")).containsExactly("a");
        report("b", "rw", "passing", "Success (primary)");
        assertThat(listed("rw")).containsExactly("a", "b");
    }

    @Test
    void operatorGoesBackByDeregisteringTheExclusion() {
        primary("a", 1);
        primary("b", 2);
        machine.deregister("a", "", "_excluded:rw");
        assertThat(listed("rw")).as("while the newer one runs").containsExactly("b");
        fail("b");
        assertThat(listed("rw")).isEmpty();
        machine.deregister("a", "", "_excluded:rw");
        assertThat(listed("rw")).containsExactly("a");
    }

    @Test
    void tieKeepsTheFirstPrimaryUntilItsNodeFails() {
        primary("b", 2);
        primary("a", 2);
        assertThat(listed("rw")).containsExactly("b");
        assertThat(exclusion("a")).isEqualTo("Second primary: rw on node b already accepts writes on timeline 2");
        assertThat(DatabaseArbiter.extraPrimaries(machine.snapshot())).containsExactly("rw");
        machine.register("b", Machine.check("serfHealth", "critical").build());
        assertThat(listed("rw")).containsExactly("a");
        assertThat(DatabaseArbiter.extraPrimaries(machine.snapshot())).isEmpty();
        machine.register("b", Machine.check("serfHealth", "passing").build());
        assertThat(listed("rw")).containsExactly("a");
    }

    @Test
    void poolersOtherSystemsAndOtherServicesAreUnaffected() {
        primary("a", 1);
        report("pooler", "rw", "passing", "Success (primary), system 7, timeline 1, started a");
        report("shard", "rw", "passing", "Success (primary), system -8, timeline 5, started shard");
        report("clone", "staging", "passing", "Success (primary), system 7, timeline 9, started clone");
        assertThat(listed("rw")).containsExactly("a", "pooler", "shard");
        assertThat(listed("staging")).containsExactly("clone");
    }

    @Test
    void sidecarFollowsItsDestination() {
        primary("a", 1);
        primary("b", 2);
        machine.register("a", proxy("rw"));
        assertThat(listed("proxy")).isEmpty();
        machine.deregister("a", "", "_excluded:rw@proxy");
        assertThat(listed("proxy")).isEmpty();
        machine.register("a", proxy("other"));
        assertThat(listed("proxy")).containsExactly("a");
        machine.register("a", proxy("rw"));
        primary("a", 3);
        assertThat(listed("proxy")).containsExactly("a");
    }

    @Test
    void staleReplicaLeavesOnlyWhileAPrimaryAndAnotherReplicaServe() {
        replica("b", "not streaming");
        replica("c", "streaming");
        assertThat(listed("ro")).containsExactly("b", "c");
        primary("a", 1);
        assertThat(listed("ro")).containsExactly("c");
        machine.register(
                "c",
                Machine.check("_service_maintenance:ro", "critical")
                        .serviceId("ro")
                        .build());
        assertThat(listed("ro")).containsExactly("b");
        machine.deregister("c", "", "_service_maintenance:ro");
        replica("c", "lag exceeds MaxLag");
        assertThat(listed("ro")).containsExactly("b", "c");
        replica("b", "streaming");
        assertThat(listed("ro")).containsExactly("b");
        fail("a");
        assertThat(listed("ro")).containsExactly("b", "c");
    }

    @Test
    void startsWhenTheUpgradeIsFinished() {
        machine = new Machine();
        primary("a", 1);
        primary("b", 2);
        assertThat(listed("rw")).containsExactly("a", "b");
        assertThat(machine.snapshot().table(DatabaseTables.DATABASES).rows().size())
                .isZero();
        finishUpgrade();
        assertThat(listed("rw")).containsExactly("b");
    }

    @Test
    void restoreDoesNotBringBackAnOldPrimary() {
        primary("a", 1);
        StateSnapshot backup = machine.snapshot();
        primary("b", 2);
        StateMachine restored = new StateMachine();
        restored.restore(machine.snapshot());
        restored.replace(machine.index() + 1, backup, false);
        assertThat(listed(restored.snapshot(), "rw")).isEmpty();
    }

    @Test
    void restoreKeepsTheFactsOfAFullPrimary() {
        primary("a", 1);
        report("a", "rw", "passing", "no connection slot is free for the check (SQLSTATE 53300)");
        StateSnapshot backup = machine.snapshot();
        primary("b", 2);
        StateMachine restored = new StateMachine();
        restored.restore(machine.snapshot());
        restored.replace(machine.index() + 1, withoutDatabases(backup), false);
        assertThat(listed(restored.snapshot(), "rw")).isEmpty();
        assertThat(restored.snapshot().table(DatabaseTables.DATABASES).rows().size())
                .as("the row of b, which the snapshot lacks, is gone")
                .isOne();
    }

    @Test
    void primaryThatHidesItsStateKeepsItsFactsUntilItHasBeenAReplica() {
        primary("a", 1);
        primary("b", 2);
        fail("b");
        String hidden = "Success (primary), but the server hides its replication state";
        report("a", "rw", "passing", hidden);
        assertThat(listed("rw")).isEmpty();
        report("a", "rw", "critical", OtherRole.reason("replica"));
        report("a", "rw", "passing", hidden);
        assertThat(listed("rw")).containsExactly("a");
    }

    @Test
    void twoChecksOfOneInstanceDoNotTieAfterARestart() {
        primary("a", 1);
        HealthCheck direct = CatalogReads.check(machine.snapshot(), "a", "rw");
        machine.register(
                "a",
                HealthCheckBuilder.from(requireNonNull(direct))
                        .checkId("pooler")
                        .build());
        report("a", "rw", "passing", "Success (primary), system 7, timeline 1, started later");
        assertThat(listed("rw")).containsExactly("a");
        assertThat(DatabaseArbiter.extraPrimaries(machine.snapshot())).isEmpty();
    }

    @Test
    void proxyWithItsOwnCheckStaysExcludedWhenItChanges() {
        primary("b", 2);
        NodeService proxy =
                NodeServiceBuilder.from(proxy("other")).service("rw").build();
        machine.register(
                "a",
                proxy,
                Machine.check("own", "passing")
                        .serviceId("proxy")
                        .type("postgresql")
                        .output("PostgreSQL a:5432: Success (primary), system 7, timeline 1, started a")
                        .build());
        machine.register("a", NodeServiceBuilder.from(proxy).port(1).build());
        assertThat(listed("rw")).containsExactly("b");
    }

    @Test
    void deregisteringAReservedIdMayChangeOtherChecks() {
        machine.register(
                "a",
                Machine.check("_excluded:x", "passing").build(),
                Machine.check("s", "critical").type("session").build());
        machine.create(Machine.session("11111111-1111-1111-1111-111111111111", "a")
                .nodeChecks(List.of("_excluded:x"))
                .build());
        machine.deregister("a", "", "_excluded:x");
        assertThat(CatalogReads.check(machine.snapshot(), "a", "_excluded:x")).isNull();
    }

    @Test
    void forgetsTheOldestPromotionWhenFull() {
        primary("b", 2);
        machine.deregister("b", "", "");
        fillTimelines();
        primary("a", 1);
        assertThat(listed("rw")).containsExactly("a");
    }

    @Test
    void anotherServiceCannotEvictTheTimelineOfARegisteredPrimary() {
        primary("b", 2);
        fail("b");
        fillTimelines();
        primary("a", 1);
        assertThat(listed("rw")).isEmpty();
    }

    @Test
    void noSequenceListsTwoPrimariesOrAnOlderOne() {
        Random random = new Random(Seed.VALUE);
        int[] timelines = new int[4];
        int highest = 1;
        for (int step = 0; step < 5_000; step++) {
            int index = random.nextInt(timelines.length);
            String node = Integer.toString(index);
            switch (random.nextInt(6)) {
                case 0 -> fail(node);
                case 1 -> machine.deregister(node, random.nextBoolean() ? "rw" : "", "");
                case 2 ->
                    machine.register(
                            node,
                            Machine.check("serfHealth", random.nextBoolean() ? "passing" : "critical")
                                    .build());
                default -> {
                    timelines[index] = Math.max(1, highest - 1 + random.nextInt(3));
                    primary(node, timelines[index]);
                }
            }
            List<String> listed = listed("rw");
            assertThat(listed).hasSizeLessThan(2);
            for (String each : listed) {
                assertThat(timelines[Integer.parseInt(each)]).isGreaterThanOrEqualTo(highest);
                highest = timelines[Integer.parseInt(each)];
            }
        }
        assertThat(highest).isGreaterThan(100);
    }

    private void fillTimelines() {
        for (int system = 100; system < 100 + SystemReview.MAX_TIMELINES; system++) {
            report("c", "other", "passing", "Success (primary), system " + system + ", timeline 2, started c");
        }
        assertThat(machine.snapshot().table(DatabaseTables.TIMELINES).rows().size())
                .isEqualTo(SystemReview.MAX_TIMELINES);
    }

    /** A snapshot file has no records for this table. */
    private static StateSnapshot withoutDatabases(StateSnapshot state) {
        List<TableVersion<?>> tables = new ArrayList<>(state.tables());
        tables.set(DatabaseTables.DATABASES.position(), new Machine().snapshot().table(DatabaseTables.DATABASES));
        return StateSnapshot.of(state.index(), state.offset(), state.floor(), tables);
    }

    private void primary(String node, int timeline) {
        report(node, "rw", "passing", "Success (primary), system 7, timeline " + timeline + ", started " + node);
    }

    private void replica(String node, String state) {
        report(node, "ro", "passing", "Success (replica), system 7, " + state);
    }

    private void fail(String node) {
        report(node, "rw", "critical", "i/o timeout");
    }

    private void report(String node, String service, String status, String output) {
        HealthCheck check = Machine.check(service, status)
                .serviceId(service)
                .type("postgresql")
                .output("PostgreSQL " + node + ":5432: " + output)
                .build();
        assertThat(machine.register(node, Machine.service(service, service).build(), check))
                .isEmpty();
    }

    private static NodeService proxy(String destination) {
        String json = """
            {"Kind": "connect-proxy", "ID": "proxy", "Service": "proxy",
             "Proxy": {"DestinationServiceName": "%1$s", "DestinationServiceID": "%1$s"}}
            """.formatted(destination);
        return JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), NodeServiceCodec.INSTANCE, JsonMode.LENIENT);
    }

    private String exclusion(String node) {
        HealthCheck check = CatalogReads.check(machine.snapshot(), node, "_excluded:rw");
        return check == null ? "" : check.output();
    }

    private List<String> listed(String service) {
        return listed(machine.snapshot(), service);
    }

    private static List<String> listed(StateSnapshot state, String service) {
        return CatalogReads.instances(state, service).stream()
                .filter(instance -> !CatalogReads.health(state, instance).equals("critical"))
                .map(ServiceInstance::node)
                .toList();
    }
}
