package dev.praetor.state.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.maintenance.MaintenanceChecks;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.report.StoredReport;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Indexed;
import dev.praetor.state.Machine;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Names;
import dev.praetor.state.upgrade.ReplayRule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReportStateTest {

    private static final List<String> PREFIXES = List.of("", "a/", "a/b", "a/b/", "ab", "b/");

    private final Machine machine = new Machine();

    private @Nullable Object report(String node, String id, String prefix, String status) {
        ConfigReport report = new ConfigReport(node, id, prefix, machine.index(), status, "");
        return machine.apply(ReportStateModule.REPORT_CONFIG, new ReportWrite("", report, false, new WriteRequest("")));
    }

    private List<InstanceReport> all() {
        return machine.query(new ListReports("", false, "", ""));
    }

    /** The random commands end instances in every way: by deregistration, transaction, node rename and reuse of an ID. */
    @ParameterizedTest
    @SeedSource(count = 2)
    void reportsEndWithTheirInstanceAndNoChangeGoesUnnoticed(long seed) {
        RandomCommands commands = new RandomCommands(seed);
        Random random = new Random(seed);
        // The node, ID and prefix of each report.
        Set<List<String>> expected = new HashSet<>();
        List<ListReports> queries = new ArrayList<>();
        for (String prefix : RandomCommands.KEYS) {
            queries.add(new ListReports(prefix, false, "", ""));
            queries.add(new ListReports(prefix, true, "", ""));
        }
        queries.add(new ListReports("", false, "BETA", ""));
        queries.add(new ListReports("a/", false, "beta", "two"));
        queries.add(new ListReports("", false, "", "Two"));
        queries.add(new ListReports("a/", false, "", "", true));
        queries.add(new ListReports("", false, "beta", "", true));
        queries.add(new ListReports("a/", false, "", "", false, true));
        int ended = 0;
        for (int step = 0; step < 1_500; step++) {
            StateSnapshot before = machine.snapshot();
            boolean reaped = false;
            if (random.nextInt(3) == 0) {
                String node = any(RandomCommands.NODES, random);
                String id = any(RandomCommands.SERVICE_IDS, random);
                String prefix = any(PREFIXES, random);
                ServiceInstance instance = CatalogReads.service(before, node, id);
                assertThat(report(node, id, prefix, any(List.of("applied", "rejected"), random)))
                        .isEqualTo(instance == null ? ReportWrite.UNKNOWN_INSTANCE : ReportWrite.WRITTEN);
                assertThat(machine.changes().changes()).allMatch(change -> change.row() instanceof StoredReport);
                if (instance != null) {
                    expected.add(List.of(Names.lower(node), Names.lower(id), prefix));
                }
            } else {
                Command command = commands.next(machine.index() + 1);
                machine.apply(command.type(), command.request());
                reaped = command.type() == MessageType.TOMBSTONE;
                int size = expected.size();
                forgetEnded(expected);
                ended += size - expected.size();
            }
            List<InstanceReport> all = all();
            assertThat(all)
                    .map(row -> List.of(Names.lower(row.node()), Names.lower(row.serviceId()), row.prefix()))
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(ReportStateModule.rejectingInstances(machine.snapshot()))
                    .map(instance -> List.of(instance.node(), instance.service().id()))
                    .containsExactlyInAnyOrderElementsOf(all.stream()
                            .filter(InstanceReport::isRejected)
                            .map(row -> List.of(row.node(), row.serviceId()))
                            .collect(Collectors.toSet()));
            for (ListReports query : queries) {
                Map<Boolean, List<InstanceReport>> rows = machine.query(query).stream()
                        .collect(Collectors.partitioningBy(row -> row.status().equals(InstanceReport.UNREPORTED)));
                List<InstanceReport> selected =
                        all.stream().filter(row -> selects(query, row)).toList();
                assertThat(rows.get(false)).isEqualTo(selected);
                assertThat(rows.get(true))
                        .map(row -> List.of(row.node(), row.serviceId()))
                        .containsExactlyInAnyOrderElementsOf(query.unreported() ? otherInstances(selected) : Set.of());
                assertWakes(query, before, reaped);
            }
        }
        assertThat(ended).isGreaterThan(30);
    }

    private Set<List<String>> otherInstances(List<InstanceReport> reports) {
        Set<List<String>> others = RandomCommands.NODES.stream()
                .flatMap(node -> CatalogReads.services(machine.snapshot(), node).stream())
                .filter(instance -> reports.stream()
                        .anyMatch(row ->
                                Names.same(row.serviceName(), instance.service().service())))
                .map(instance -> List.of(instance.node(), instance.service().id()))
                .collect(Collectors.toCollection(HashSet::new));
        reports.forEach(row -> others.remove(List.of(row.node(), row.serviceId())));
        return others;
    }

    private void forgetEnded(Set<List<String>> expected) {
        for (Change<?> change : machine.changes().changes()) {
            if (change.before() instanceof ServiceInstance old
                    && !(change.after() instanceof ServiceInstance next
                            && next.service().service().equals(old.service().service()))) {
                expected.removeIf(key -> Names.same(key.get(0), old.node())
                        && Names.same(key.get(1), old.service().id()));
            }
        }
    }

    private static boolean selects(ListReports query, InstanceReport row) {
        return (row.follows(query.prefix()) || (!query.isKey() && row.prefix().startsWith(query.prefix())))
                && (!query.onlyRejected() || row.isRejected())
                && (query.node().isEmpty() || query.node().equalsIgnoreCase(row.node()))
                && (query.serviceId().isEmpty() || query.serviceId().equalsIgnoreCase(row.serviceId()));
    }

    private void assertWakes(ListReports query, StateSnapshot before, boolean reaped) {
        Indexed<List<InstanceReport>> old = query.run(before);
        Indexed<List<InstanceReport>> now = query.run(machine.snapshot());
        assertThat(now.index()).isGreaterThanOrEqualTo(old.index());
        if (!reaped && !now.value().equals(old.value())) {
            InterestIndex<ListReports> interests = new InterestIndex<>();
            interests.add(query.interestOf(old.value()), query);
            assertThat(interests.touchedBy(machine.changes())).contains(query);
            assertThat(now.index()).isEqualTo(machine.index());
        }
    }

    private static String any(List<String> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    @Test
    void isPendingAfterAWriteOrDeleteUnderItsOwnPrefix() {
        machine.register("n1", Machine.service("web-1", "web").build());
        machine.key("set", "shop/a", "1");
        report("n1", "web-1", "shop/", "applied");
        machine.key("set", "shop-dev/a", "1");
        machine.key("delete", "shop-dev/a", "");
        machine.reap(machine.index());
        assertThat(all()).singleElement().matches(row -> !row.pending());

        machine.key("delete", "shop/a", "");
        assertThat(all()).singleElement().matches(InstanceReport::pending);
        report("n1", "web-1", "shop/", "applied");
        assertThat(all()).singleElement().matches(row -> !row.pending());
    }

    /** Before the upgrade is finished, restored keys keep their old indexes, and an instance repeats its report until it has read them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tellsWhetherACheckFailedBeforeADrain(boolean failsFirst) {
        NodeService web = Machine.service("web-1", "web").build();
        HealthCheck failing = Machine.check("up", "critical").serviceId("web-1").build();
        machine.register("n1", web);
        report("n1", "web-1", "shop/", "applied");
        if (failsFirst) {
            machine.register("n1", failing);
        }
        machine.register("n1", MaintenanceChecks.ofService("n1", web, "new disk"));
        long drained = machine.index();
        machine.register("n1", failing, MaintenanceChecks.ofNode("n1", "new kernel"));

        assertThat(all().getFirst().criticalCheck()).isEqualTo("up");
        assertThat(all().getFirst().drain())
                .isEqualTo(new InstanceDrain("_service_maintenance:web-1", drained, "new disk", failsFirst));
    }

    @Test
    void isPendingUntilItHasSeenARestore() {
        machine.register("n1", Machine.service("web-1", "web").build());
        machine.key("set", "shop/a", "1");
        StateSnapshot saved = machine.snapshot();
        machine.key("set", "shop/a", "2");
        long before = machine.index();
        StateMachine restored = new StateMachine();
        restored.replace(before + 1, saved, false);

        for (long seen : new long[] {before, before + 1}) {
            ConfigReport report = new ConfigReport("n1", "web-1", "shop/", seen, "applied", "");
            ReportWrite write = new ReportWrite("", report, false, new WriteRequest(""));
            restored.apply(seen + 2, new Command(ReportStateModule.REPORT_CONFIG, write));
            assertThat(new ListReports("", false, "", "")
                            .run(restored.snapshot())
                            .value())
                    .extracting(InstanceReport::pending)
                    .containsExactly(seen == before);
        }
    }

    @Test
    void limitsThePrefixesOfAnInstanceButAlwaysAcceptsARejection() {
        machine.register("n1", Machine.service("web-1", "web").build());
        for (int number = 0; number < ConfigReport.MAX_PER_INSTANCE; number++) {
            assertThat(report("n1", "web-1", number + "/", "applied")).isEqualTo(ReportWrite.WRITTEN);
        }
        assertThat(report("n1", "web-1", "more/", "applied")).isEqualTo(ReportWrite.TOO_MANY);
        assertThat(report("n1", "web-1", "0/", "rejected")).isEqualTo(ReportWrite.WRITTEN);
    }

    @Test
    void cutsAReasonToOnePrintableLineOfWholeCharacters() {
        ConfigReport report = new ConfigReport("", "web", "", 1, "rejected", "a\n\u001b" + "€".repeat(1_000));
        assertThat(report.withShortReason().reason()).isEqualTo("a  " + "€".repeat(169));
    }

    @Test
    void survivesARaftSnapshot() throws IOException {
        machine.register(
                "n1",
                Machine.service("web-1", "web").build(),
                Machine.check("disk", "warning").build());
        report("n1", "web-1", "shop/", "rejected");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(machine.snapshot(), out);
        StateSnapshot loaded = InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(out.toByteArray()));

        ListReports query = new ListReports("shop/a", true, "", "");
        assertThat(query.run(loaded)).isEqualTo(query.run(machine.snapshot()));
        assertThat(query.run(loaded).value()).extracting(InstanceReport::health).containsExactly("warning");
        assertThat(ReportStateModule.rejectingInstances(loaded)).hasSize(1);
    }

    /** Servers of both releases apply the same log, and must store the same bytes. */
    @Test
    void rowsAreThoseOfRelease06UntilCanariesAreInUse() throws IOException {
        machine.register("n1", Machine.service("web-1", "web").build());
        long first = machine.index();
        report("n1", "web-1", "shop/", "rejected");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(machine.snapshot(), out);
        assertThat(out.toString(StandardCharsets.ISO_8859_1))
                .contains("Reason")
                .doesNotContain("History", "Candidate", "candidates");

        machine.apply(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(ReplayRule.CANARIES.feature()));
        report("n1", "web-1", "shop/", "rejected");
        assertThat(all()).extracting(InstanceReport::rejectedSince).containsExactly(first);
    }
}
