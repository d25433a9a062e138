package dev.praetor.server.flap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestPolicies;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CheckKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlapDamperTest {
    private static final int WINDOW_SECONDS = 10;
    private static final Duration WINDOW = Duration.ofSeconds(WINDOW_SECONDS);
    private static final String PASSING = "passing";
    private static final String CRITICAL = "critical";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer first = cluster.start(0);
    private final TestServer second = cluster.start(1);
    private final TestServer server = cluster.start(2);

    @BeforeEach
    void start() {
        server.advance(TestCluster.ELECTION);
        setPolicy(Map.of(ServicePolicy.FLAP_WINDOW, WINDOW_SECONDS + "s"));
        report(PASSING, "");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void setPolicy(Map<String, String> meta) {
        server.call(ConfigMethods.APPLY, TestPolicies.upsert("web", meta, ""));
    }

    private static HealthCheckBuilder check(String status, String output) {
        return new HealthCheckBuilder()
                .node("n")
                .checkId("c")
                .name("c")
                .serviceId("web-1")
                .status(status)
                .output(output);
    }

    private static RegisterRequest registration(HealthCheckBuilder check) {
        return new RegisterRequestBuilder()
                .node("n")
                .address("127.0.0.1")
                .service(new NodeServiceBuilder().id("web-1").service("Web").build())
                .check(check.build())
                .build();
    }

    private void report(String status, String output) {
        server.call(CatalogMethods.REGISTER, registration(check(status, output)));
    }

    private TxnResponse transact(String verb, HealthCheckBuilder... checks) {
        List<TxnOp> operations = Stream.of(checks)
                .map(check -> new TxnOp(null, null, null, new TxnCheckOp(verb, check.build()), null))
                .toList();
        return server.call(TxnMethods.APPLY, new TxnRequest("", operations, TestServer.NO_TOKEN));
    }

    private void flap(int times) {
        for (int turn = 0; turn < times; turn++) {
            report(CRITICAL, "down");
            report(PASSING, "up");
        }
    }

    private StateSnapshot state() {
        return server.node.consensus().snapshot();
    }

    private HealthCheck stored() {
        return Objects.requireNonNull(CatalogReads.check(state(), "n", "c"));
    }

    private void assertHeld() {
        assertThat(stored().status()).isEqualTo(CRITICAL);
        assertThat(stored().output()).startsWith("Flapping:");
    }

    /** The model keeps every turn and counts a hold down, one second at a time. */
    @ParameterizedTest
    @SeedSource(count = 5)
    void randomReportsMatchTheModel(long seed) {
        Random random = new Random(seed);
        List<Integer> turns = new ArrayList<>();
        String status = PASSING;
        String output = "";
        int holdLeft = 0;
        for (int time = 0; time < 400; time++) {
            while (random.nextInt(100) < (time / 30 % 2 == 0 ? 55 : 10)) {
                boolean wasCritical = status.equals(CRITICAL);
                status = List.of(PASSING, "warning", CRITICAL, CRITICAL).get(random.nextInt(4));
                output = "report " + random.nextInt();
                if (random.nextBoolean()) {
                    report(status, output);
                } else {
                    assertThat(transact("cas", check(status, output).raftIndex(stored().raftIndex()))
                                    .errors())
                            .isNull();
                }
                if (status.equals(CRITICAL) && !wasCritical) {
                    turns.addFirst(time);
                    holdLeft = turns.size() >= 3 && time - turns.get(2) < WINDOW_SECONDS ? WINDOW_SECONDS : holdLeft;
                }
                if (holdLeft > 0 && (wasCritical || status.equals(CRITICAL))) {
                    holdLeft = WINDOW_SECONDS;
                }
            }
            assertThat(first.node.flappingChecks()).as("second %s", time).isEqualTo(holdLeft > 0 ? 1 : 0);
            if (holdLeft > 0) {
                assertHeld();
                holdLeft--;
            } else {
                assertThat(stored().status()).isEqualTo(status);
                assertThat(stored().output()).isEqualTo(output);
            }
            server.advance(Duration.ofSeconds(1));
        }
    }

    @Test
    void heldReportsWriteOnlyChangesOfStatusOrDefinition() {
        flap(3);
        HealthCheck row = stored();
        flap(3);
        report("warning", "first");
        assertThat(stored()).isEqualTo(row);
        long index = state().index();
        assertThat(transact("set", check("warning", "slow")).results())
                .extracting(TxnResult::check)
                .containsExactly(stored());
        assertThat(state().index()).isEqualTo(index);

        server.call(
                CatalogMethods.REGISTER,
                registration(check(PASSING, "latest").checkId("C").notes("edited")));
        transact("set", HealthCheckBuilder.from(stored()));
        assertHeld();
        server.advance(WINDOW);
        assertThat(stored())
                .extracting(HealthCheck::status, HealthCheck::output, HealthCheck::notes)
                .containsExactly(PASSING, "latest", "edited");
        assertThat(HeldReports.keys(state())).isEmpty();
    }

    @Test
    void rejectedReportsDoNotCount() {
        flap(2);
        assertThat(transact("cas", check(CRITICAL, "")).errors()).hasSize(1);
        assertThat(first.node.flappingChecks()).isZero();
        flap(1);
        assertThat(transact("cas", check("warning", "rejected")).errors()).hasSize(1);
        server.advance(WINDOW);
        assertThat(stored().output()).isEqualTo("up");
    }

    @Test
    void dampsReportsWithinOneTransaction() {
        flap(1);
        transact("set", check("", ""), check(PASSING, ""), check(CRITICAL, ""), check(PASSING, ""));
        assertHeld();
    }

    @Test
    void dampsReportsThatAreInFlightTogether() {
        cluster.delay(0);
        List<TestServer.Call<?>> calls = new ArrayList<>();
        for (int count = 0; count < 6; count++) {
            calls.add(first.start(
                    CatalogMethods.REGISTER,
                    registration(check(count % 2 == 0 ? CRITICAL : PASSING, "report " + count))));
        }
        assertThat(calls).noneMatch(TestServer.Call::isDone);
        cluster.resume(0);
        assertThat(calls).noneMatch(TestServer.Call::failed);
        assertHeld();
        server.advance(WINDOW);
        assertThat(stored().output()).isEqualTo("report 5");
    }

    @Test
    void removingThePolicyEndsTheHold() {
        flap(3);
        setPolicy(Map.of());
        server.advance(Duration.ofSeconds(1));
        assertThat(stored().status()).isEqualTo(PASSING);
        flap(3);
        assertThat(stored().status()).isEqualTo(PASSING);
    }

    @Test
    void aDeregisteredCheckIsForgotten() {
        DeregisterRequest removal = new DeregisterRequest("", "n", "", "c", "", TestServer.NO_TOKEN);
        flap(2);
        server.call(CatalogMethods.DEREGISTER, removal);
        flap(3);
        assertThat(stored().status()).isEqualTo(PASSING);
        flap(1);
        assertHeld();
        server.call(CatalogMethods.DEREGISTER, removal);
        server.advance(WINDOW);
        assertThat(CatalogReads.check(state(), "n", "c")).isNull();
        assertThat(HeldReports.keys(state())).isEmpty();
        assertThat(first.node.flappingChecks()).isZero();
    }

    @Test
    void aNewLeaderForgetsHolds() {
        flap(3);
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        TestServer.Call<?> lost = first.start(CatalogMethods.REGISTER, registration(check(PASSING, "lost")));
        assertThat(lost.isDone() && !lost.failed()).isFalse();
        lost.cancel();
        server.advance(TestCluster.ELECTION.multipliedBy(2));
        assertThat(second.node.consensus().leadership().leading()).isTrue();
        cluster.consensus.heal();
        report(PASSING, "synced");
        assertThat(stored().output()).isEqualTo("synced");
        server.advance(WINDOW);
        assertThat(stored().output()).isEqualTo("synced");
        assertThat(first.node.flappingChecks()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"election, passing", "election, warning", "election, critical", "restore, passing"})
    void anInheritedHoldEndsWithTheAcknowledgedStatus(String event, String status) {
        flap(3);
        report(CRITICAL, "last");
        report(status, "last");
        // Writing the row back with other notes changes its index.
        transact("set", HealthCheckBuilder.from(stored()).notes("edited"));
        assertHeld();

        if (event.equals("election")) {
            first.close();
        } else {
            TestRestores.restoreCurrentState(first);
        }
        server.advance(TestCluster.ELECTION.multipliedBy(2));

        assertThat(stored())
                .extracting(HealthCheck::status, HealthCheck::output, HealthCheck::notes)
                .containsExactly(status, "last", "edited");
        assertThat(HeldReports.keys(state())).isEmpty();
    }

    @Test
    void aHoldOfAnEarlierReleaseEndsAsCritical() {
        flap(3);
        HealthCheck held = stored();
        setPolicy(Map.of());
        // Such a leader rewrites the row, and leaves the stored report as it is.
        transact(
                "set",
                HealthCheckBuilder.from(held).notes("edited"),
                check(CRITICAL, "Flapping: own words").checkId("other"));

        first.close();
        server.advance(TestCluster.ELECTION.multipliedBy(2));

        assertThat(stored())
                .extracting(HealthCheck::status, HealthCheck::output)
                .containsExactly(CRITICAL, "The flap hold has ended; waiting for the next report");
        assertThat(CatalogReads.check(state(), "n", "other"))
                .extracting(HealthCheck::output)
                .isEqualTo("Flapping: own words");
        assertThat(HeldReports.keys(state())).isEmpty();
    }

    @Test
    void aRestoreForgetsHolds() {
        flap(3);
        TestRestores.restoreCurrentState(first);
        report(PASSING, "synced");
        assertThat(stored().output()).isEqualTo("synced");
    }

    @Test
    void hiddenOutputsAreShortenedBeyondTheMemoryLimit() {
        flap(3);
        FlapTable table = new FlapTable(3_000);
        FlapTable.Lifetime lifetime = FlapTable.Lifetime.of(1, state(), stored());
        FlapState held = new FlapState(false, List.of(), 0, true);
        HealthCheck report = check(PASSING, "x".repeat(1_000)).build();
        HealthCheck other = HealthCheckBuilder.from(report).checkId("other").build();
        table.put(lifetime, held, other);
        table.put(lifetime, held, report);
        assertThat(Objects.requireNonNull(table.get(1, state(), stored())).output())
                .endsWith("(truncated)");
        table.remove(CheckKey.of(other));
        table.put(lifetime, held, report);
        assertThat(Objects.requireNonNull(table.get(1, state(), stored())).output())
                .isEqualTo(report.output());
    }
}
