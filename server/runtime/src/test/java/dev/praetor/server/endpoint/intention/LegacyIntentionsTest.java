package dev.praetor.server.endpoint.intention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionListRequest;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestFailures;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.KeptIntentions;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.format.RecordType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Intentions of Consul 1.8 and older, restored by this release or left unconverted by an earlier one. */
class LegacyIntentionsTest {
    /** The length of a state's header, if its index is below 128. */
    private static final int HEADER_BYTES = 12;

    private final TestServer server = new TestServer();
    private final Consensus consensus = server.node.consensus();

    @AfterEach
    void close() {
        server.close();
    }

    /** Parses {@code NAMESPACE/SOURCE ACTION NAMESPACE/DESTINATION}. */
    private static Intention legacy(String text) {
        String[] words = text.split("[ /]", -1);
        return new IntentionBuilder()
                .id(new UUID(1, text.hashCode()).toString())
                .sourceNamespace(words[0])
                .sourceName(words[1])
                .action(words[2])
                .destinationNamespace(words[3])
                .destinationName(words[4])
                .raftIndex(new RaftIndex(5, 5))
                .build();
    }

    /** Restores the current state with further legacy intentions. */
    private void restore(boolean byEarlierRelease, String... intentions) throws IOException {
        restore(
                consensus,
                byEarlierRelease,
                Stream.of(intentions).map(LegacyIntentionsTest::legacy).toList());
        if (byEarlierRelease) {
            server.timers.advance(Duration.ofSeconds(1));
        }
        assertThat(KeptIntentions.arePending(consensus.snapshot())).isFalse();
    }

    private static void restore(Consensus consensus, boolean byEarlierRelease, List<Intention> intentions)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(consensus.snapshot(), out);
        for (Intention intention : intentions) {
            out.write(RecordType.INTENTION.number());
            out.write(MsgpackWriter.encode(intention, IntentionCodec.INSTANCE));
        }
        byte[] state = out.toByteArray();
        List<RestoreRequest> steps = new ArrayList<>();
        if (byEarlierRelease) {
            steps.add(new RestoreRequest("r", RestoreRequest.BEGIN, 0, Bytes.wrap(Arrays.copyOf(state, HEADER_BYTES))));
            steps.add(new RestoreRequest(
                    "r", RestoreRequest.RECORDS, 1, Bytes.copyOf(state, HEADER_BYTES, state.length)));
            steps.add(new RestoreRequest("r", RestoreRequest.COMMIT, 2, null));
        } else {
            RestoreSteps source = new RestoreSteps("r", new ByteArrayInputStream(state));
            for (RestoreRequest step = source.next(); step != null; step = source.next()) {
                steps.add(step);
            }
        }
        for (RestoreRequest step : steps) {
            var _ = consensus.apply(
                    new Command(MessageType.RESTORE, step),
                    consensus.leadership().term());
        }
    }

    private void apply(String operation, Intention intention) {
        server.call(IntentionMethods.APPLY, new IntentionRequest("", operation, intention, TestServer.NO_TOKEN));
    }

    private void upsert(String source, String action, String destination) {
        apply(
                "upsert",
                new IntentionBuilder()
                        .sourceName(source)
                        .action(action)
                        .destinationName(destination)
                        .build());
    }

    private List<String> all() {
        return Lists.orEmpty(server.call(IntentionMethods.LIST, new IntentionListRequest("", false, TestServer.DEFAULT))
                        .intentions())
                .stream()
                .map(each -> each.sourceName() + " " + each.action() + " " + each.destinationName())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void convertsThemAsConsulDoes(boolean byEarlierRelease) throws IOException {
        restore(
                byEarlierRelease,
                "default/web deny default/db",
                "default/* allow default/db",
                "*/* deny default/db",
                "*/* deny */*",
                "other/api allow default/db");

        assertThat(all()).containsExactly("web deny db", "* allow db", "* deny *");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNewerDecisions(boolean byEarlierRelease) throws IOException {
        upsert("web", "deny", "db");
        upsert("*", "deny", "vault");

        restore(byEarlierRelease, "/web allow /db", "/api deny /db", "/web allow /vault");

        assertThat(all()).containsExactly("api deny db", "web deny db", "* deny vault");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void overridesNoNewerDenyForAllDestinations(boolean byEarlierRelease) throws IOException {
        upsert("web", "deny", "*");

        restore(byEarlierRelease, "/web allow /db", "/api allow /db", "/* allow /cache");

        assertThat(all()).containsExactly("api allow db", "web deny *");
    }

    @Test
    void writesAnAllowForAllDestinationsLast() throws IOException {
        restore(true, "/* allow /*", "/web deny /db");

        assertThat(createIndex("*")).isGreaterThan(createIndex("db"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"allow", "deny"})
    void aDestinationThatDoesNotFitIsNamedAndHoldsUpOnlyAnAllowForAll(String forAll) throws IOException {
        try (TestCluster cluster = new TestCluster(3)) {
            TestServer leader = cluster.start(0);
            cluster.start(1);
            cluster.start(2);
            leader.advance(TestCluster.ELECTION.multipliedBy(2));
            TestFailures.limitStore(cluster, 1);
            List<Intention> intentions =
                    new ArrayList<>(List.of(legacy("/web deny /db"), legacy("/* " + forAll + " /*")));
            for (int number = 0; number < 800; number++) {
                intentions.add(IntentionBuilder.from(legacy("/web" + number + " allow /big"))
                        .description("x".repeat(500))
                        .build());
            }

            restore(leader.node.consensus(), true, intentions);
            leader.advance(Duration.ofSeconds(20));
            assertThat(TestFailures.of(leader))
                    .singleElement()
                    .asString()
                    .contains("service-intentions \"big\"", "quota exceeded");
            assertThat(destinations(leader)).isEqualTo(forAll.equals("deny") ? List.of("*", "db") : List.of("db"));

            TestFailures.limitStore(cluster, 4);
            leader.advance(Duration.ofSeconds(10));
            assertThat(destinations(leader)).containsExactly("*", "big", "db");
            assertThat(TestFailures.of(leader)).isEmpty();
        }
    }

    private static List<String> destinations(TestServer leader) {
        return FindEntries.ofKind(leader.node.consensus().snapshot(), "service-intentions").stream()
                .map(ConfigEntry::name)
                .toList();
    }

    private long createIndex(String destination) {
        return Objects.requireNonNull(FindEntries.get(consensus.snapshot(), "service-intentions", destination))
                .raftIndex()
                .createIndex();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotReviveOneThatWasDeletedByItsId(boolean byEarlierRelease) throws IOException {
        restore(byEarlierRelease, "/web allow /db", "/api deny /db");
        apply("delete", new IntentionBuilder().id(legacy("/web allow /db").id()).build());

        TestRestores.restoreCurrentState(server);
        server.timers.advance(Duration.ofSeconds(1));

        assertThat(all()).containsExactly("api deny db");
    }
}
