package dev.praetor.server.clustersettings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.protocol.SettingsMethods;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.protocol.settings.LocalSettings;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.journal.Range;
import dev.praetor.server.journal.Section;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.upgrade.SharedSchedules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsModuleTest {

    private static final String API = "agentless.agent_api";
    private static final String CIDRS = "agentless.check_cidrs";
    private static final String SCHEDULE = "snapshot_agent";

    /** Stands for the agent, whose configuration this module cannot see. */
    private static final class Agent implements LocalSettings {

        private final String installation;
        private final Map<String, String> file;
        private Map<String, String> applied = Map.of();

        Agent(String installation, Map<String, String> file) {
            this.installation = installation;
            this.file = file;
        }

        @Override
        public String installation() {
            return installation;
        }

        @Override
        public Map<String, String> file() {
            return file;
        }

        @Override
        public boolean isExported(String name) {
            return !name.equals(SCHEDULE);
        }

        @Override
        public void apply(Map<String, String> values) {
            applied = values;
        }

        @Override
        public SettingsReport report(Map<String, String> values) {
            return SettingsReport.EMPTY;
        }
    }

    private final TestCluster cluster = new TestCluster(3);
    private final List<TestServer> servers = new ArrayList<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void start() {
        IntStream.range(servers.size(), 3).forEach(number -> servers.add(cluster.start(number)));
        settle();
    }

    private void settle() {
        cluster.timers.advance(Duration.ofSeconds(10));
    }

    private List<TestServer> leaderFirst() {
        return servers.stream()
                .sorted(Comparator.comparing(
                        server -> !server.node.consensus().leadership().leading()))
                .toList();
    }

    private static Agent configure(TestServer server, Map<String, String> file) {
        return configure(server, new Agent("first", file));
    }

    private static Agent configure(TestServer server, Agent files) {
        server.node.clusterSettings().configure(files);
        server.advance(Duration.ofSeconds(5));
        return files;
    }

    private static boolean isUsed(TestServer server) {
        return SettingsState.of(server.node.consensus().snapshot()).stored() != null;
    }

    @Test
    void serversInheritAFollowersSettingsAndItsEdits() {
        start();
        Agent leader = configure(leaderFirst().get(0), Map.of());
        Agent other = configure(leaderFirst().get(1), Map.of());
        TestServer source = leaderFirst().get(2);

        configure(source, Map.of(API, "true", SCHEDULE, "hourly"));
        assertThat(leader.applied).isEqualTo(other.applied).isEqualTo(Map.of(API, "true", SCHEDULE, "hourly"));

        configure(source, Map.of(API, "false"));
        assertThat(leader.applied).isEqualTo(other.applied).isEqualTo(Map.of(API, "false"));

        long index = source.node.consensus().snapshot().index();
        settle();
        assertThat(source.node.consensus().snapshot().index()).isEqualTo(index);
    }

    @Test
    void newServerWithAnOutdatedFileUsesTheClustersValueAlsoAsTheLeader() {
        start();
        List<TestServer> order = leaderFirst();
        configure(order.get(0), Map.of(CIDRS, "new"));
        Agent outdated = configure(order.get(1), Map.of(CIDRS, "old"));
        Agent other = configure(order.get(2), Map.of(CIDRS, "old"));

        order.getFirst().close();
        settle();

        assertThat(order.subList(1, 3))
                .anyMatch(server -> server.node.consensus().leadership().leading());
        assertThat(outdated.applied).isEqualTo(other.applied).isEqualTo(Map.of(CIDRS, "new"));
    }

    @Test
    void clusterWithoutSettingsCanStillBeDowngraded() {
        start();
        configure(leaderFirst().get(0), Map.of());
        configure(leaderFirst().get(1), Map.of(SCHEDULE, SettingsFile.OPT_OUT));

        assertThat(isUsed(leaderFirst().getFirst())).isFalse();
    }

    @Test
    void ignoresAnOfferThatItsServerDoesNotConfirm() {
        start();
        servers.forEach(server -> configure(server, Map.of()));
        TestServer leader = leaderFirst().getFirst();

        for (String id : List.of(TestCluster.id(0), TestCluster.id(1), TestCluster.id(2), "stranger")) {
            SettingsOffer forged = new SettingsOffer(new SettingsFile(id, Map.of(SCHEDULE, "elsewhere")), "");
            assertThat(leader.call(SettingsMethods.OFFER, forged)).isFalse();
            assertThat(leader.call(SettingsMethods.ADOPT, forged)).isFalse();
        }
        assertThat(isUsed(leader)).isFalse();
    }

    @Test
    void takesOverTheScheduleOfThePreviousRelease() {
        try (TestServer server = new TestServer()) {
            new Proposals(server.node.consensus())
                    .propose(SharedSchedules.SHARE, new SharedSchedule("gone", "hourly"), "")
                    .whenDone(_ -> {});

            assertThat(configure(server, Map.of()).applied).isEqualTo(Map.of(SCHEDULE, "hourly"));
            assertThat(SharedSchedules.get(server.node.consensus().snapshot())).isNull();
            assertThat(configure(server, Map.of(SCHEDULE, SettingsFile.OPT_OUT)).applied)
                    .isEmpty();
        }
    }

    @Test
    void restoreAddsMissingBlocksButNoSchedule() {
        try (TestServer source = new TestServer();
                TestServer empty = new TestServer();
                TestServer configured = new TestServer()) {
            configure(source, Map.of(API, "true", CIDRS, "wide", "cleanup.x", "1", SCHEDULE, "credentials"));
            Agent rebuilt = configure(empty, Map.of());
            Agent kept = configure(configured, Map.of(API, "false", SCHEDULE, "own"));
            assertThat(SettingsTable.export(source.node.consensus().snapshot())).doesNotContain("credentials");

            TestRestores.restore(source, empty);
            TestRestores.restore(source, configured);

            assertThat(rebuilt.applied).isEqualTo(Map.of(API, "true", CIDRS, "wide", "cleanup.x", "1"));
            assertThat(isUsed(empty)).isTrue();
            assertThat(kept.applied).isEqualTo(Map.of(API, "false", SCHEDULE, "own", "cleanup.x", "1"));
        }
    }

    @Test
    void restoreKeepsARemovedSettingOffAndReportsIt() {
        try (TestServer earlier = new TestServer();
                TestServer server = new TestServer()) {
            configure(earlier, Map.of("cleanup.x", "1"));
            configure(server, Map.of("cleanup.x", "1"));
            Agent agent = configure(server, Map.of());

            TestRestores.restore(earlier, server);

            assertThat(agent.applied).isEmpty();
            assertThat(SettingsTable.export(server.node.consensus().snapshot())).isEmpty();
            assertThat(server.node.clusterSettings().report().notRestoredNames())
                    .containsExactly("cleanup.x");

            assertThat(adopt(server)).containsExactly(new Outcome.Success<>(Map.of()));
            assertThat(server.node.clusterSettings().report().notRestoredNames())
                    .isEmpty();
            assertThat(server.node.clusterSettings().report().removedNames()).containsExactly("cleanup.x");
        }
    }

    /** Returns a list that gets the outcome. */
    private static <T> List<Outcome<T>> outcome(TestServer server, Reply<T> reply) {
        List<Outcome<T>> outcome = new ArrayList<>();
        reply.whenDone(outcome::add);
        server.advance(Duration.ZERO);
        return outcome;
    }

    private static List<Outcome<Map<String, String>>> adopt(TestServer server) {
        return outcome(server, server.node.clusterSettings().adoption().adopt());
    }

    private static List<Outcome<Map<String, String>>> prepare(TestServer server) {
        return outcome(server, server.node.clusterSettings().adoption().prepare());
    }

    private static String error(List<? extends Outcome<?>> outcome) {
        assertThat(outcome).singleElement().isInstanceOf(Outcome.Failure.class);
        return String.valueOf(((Outcome.Failure<?>) outcome.getFirst()).cause().getMessage());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void clusterAdoptsTheFileOfTheLeaderOrAFollower(int position) {
        start();
        List<TestServer> order = leaderFirst();
        Map<String, String> old = Map.of(CIDRS, "old", SCHEDULE, "hourly");
        configure(order.get(position), old);
        Agent first = configure(order.get(1), old);
        Agent second = configure(order.get(2 - position), old);
        Agent source = configure(order.get(position), new Agent("replacement", Map.of(CIDRS, "new")));
        assertThat(source.applied).isEqualTo(old);

        assertThat(prepare(order.get(position))).containsExactly(new Outcome.Success<>(old));
        assertThat(adopt(order.get(position))).containsExactly(new Outcome.Success<>(Map.of(CIDRS, "new")));

        // The other servers' files still have the removed schedule, and one of them becomes the leader.
        order.getFirst().close();
        settle();
        assertThat(List.of(first.applied, second.applied, source.applied)).containsOnly(Map.of(CIDRS, "new"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reloadBeforeAnAdoptionDoesNotFallBackToAnotherServersValue(int position) {
        start();
        TestServer source = leaderFirst().get(position);
        configure(leaderFirst().get(2 - position), Map.of());
        configure(source, Map.of(SCHEDULE, "new"));
        Agent outdated = configure(leaderFirst().get(1), Map.of(SCHEDULE, "old"));

        Reply<Void> held = source.node.clusterSettings().holdEdits(() -> new PendingReply<Void>(() -> {}));
        Agent reloaded = configure(source, Map.of());
        assertThat(List.of(reloaded.applied, outdated.applied)).containsOnly(Map.of(SCHEDULE, "new"));

        assertThat(adopt(source)).containsExactly(new Outcome.Success<>(Map.of()));
        held.cancel();
        settle();
        assertThat(List.of(reloaded.applied, outdated.applied)).containsOnly(Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void editAppliesAfterAnAdoptionFailsOrIsCanceled(boolean canceled) {
        try (TestServer server = new TestServer()) {
            configure(server, Map.of(CIDRS, "old"));
            PendingReply<Void> adoption = new PendingReply<>(() -> {});
            Reply<Void> held = server.node.clusterSettings().holdEdits(() -> adoption);
            Agent reloaded = configure(server, Map.of(CIDRS, "new"));

            if (canceled) {
                held.cancel();
            } else {
                adoption.fail(new IllegalStateException("no leader"));
            }
            server.advance(Duration.ofSeconds(5));

            assertThat(reloaded.applied).isEqualTo(Map.of(CIDRS, "new"));
            assertThat(server.node.clusterSettings().isStored(CIDRS)).isTrue();
        }
    }

    @Test
    void adoptionOutlastsTheLeader() {
        start();
        List<TestServer> order = leaderFirst();
        configure(order.get(0), Map.of(CIDRS, "old"));
        Agent other = configure(order.get(1), Map.of(CIDRS, "old"));
        configure(order.get(2), Map.of(CIDRS, "new"));

        order.getFirst().close();
        List<Outcome<Map<String, String>>> prepared = prepare(order.get(2));
        List<Outcome<Map<String, String>>> adopted = adopt(order.get(2));
        assertThat(adopted).isEmpty();
        settle();

        assertThat(prepared).singleElement().isInstanceOf(Outcome.Success.class);
        assertThat(adopted).containsExactly(new Outcome.Success<>(Map.of(CIDRS, "new")));
        assertThat(other.applied).isEqualTo(Map.of(CIDRS, "new"));
    }

    @Test
    void adoptionWithoutAQuorumFailsAndDoesNotHappenLater() {
        start();
        List<TestServer> order = leaderFirst();
        configure(order.get(0), Map.of(CIDRS, "old"));
        Agent source = configure(order.get(2), Map.of(CIDRS, "new"));
        order.get(0).close();
        order.get(1).close();

        List<Outcome<Map<String, String>>> adopted = adopt(order.get(2));
        cluster.timers.advance(Duration.ofMinutes(1));
        assertThat(error(adopted)).startsWith("cannot confirm that the cluster has adopted the settings: ");

        configure(cluster.start(servers.indexOf(order.get(1))), Map.of());
        settle();
        assertThat(order.get(2).node.consensus().leadership().leaderId()).isNotEmpty();
        assertThat(source.applied).isEqualTo(Map.of(CIDRS, "old"));
    }

    @Test
    void laggingServerCatchesUpBeforeItReadsTheOldValues() {
        start();
        TestServer lagging = leaderFirst().getLast();
        configure(lagging, Map.of());
        cluster.delay(servers.indexOf(lagging));
        configure(leaderFirst().getFirst(), Map.of(SCHEDULE, "hourly"));

        List<Outcome<Map<String, String>>> prepared = prepare(lagging);
        assertThat(prepared).isEmpty();
        cluster.resume(servers.indexOf(lagging));
        settle();

        assertThat(prepared).containsExactly(new Outcome.Success<>(Map.of(SCHEDULE, "hourly")));
    }

    @Test
    void adoptingEmptyFilesStoresNothing() {
        try (TestServer server = new TestServer()) {
            configure(server, Map.of());
            assertThat(adopt(server)).containsExactly(new Outcome.Success<>(Map.of()));
            assertThat(isUsed(server)).isFalse();

            configure(server, Map.of(API, "true"));
            configure(server, Map.of());
            assertThat(prepare(server)).containsExactly(new Outcome.Success<>(Map.of()));
        }
    }

    @Test
    void serverThatCatchesUpShowsNoExcludedKey() {
        start();
        TestServer leader = leaderFirst().getFirst();
        int lagging = servers.indexOf(leaderFirst().getLast());
        cluster.delay(lagging);
        leader.put("secrets/before", "a");
        configure(leader, Map.of(HistorySettings.EXCLUDE_PREFIXES, "[\"secrets/\"]"));
        leader.put("secrets/during", "b");
        configure(leader, Map.of());
        leader.put("secrets/after", "c");
        cluster.resume(lagging);
        settle();

        for (TestServer server : servers) {
            List<String> keys = new ArrayList<>();
            server.node
                    .history()
                    .journal()
                    .view()
                    .scan(
                            Section.KEYS,
                            Selection.ALL,
                            Range.of(0, server.node.history().journal().index(), false),
                            record -> keys.add(record.name().utf8()));
            assertThat(keys).containsExactly("secrets/after");
        }
    }
}
