package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.config.GetIntention;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.config.ListEntriesOfKinds;
import dev.praetor.state.config.ListIntentions;
import dev.praetor.state.config.MatchIntentions;
import dev.praetor.state.interest.Query;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigEntryWatchTest {

    private static final String DEFAULTS = "service-defaults";
    private static final String INTENTIONS = "service-intentions";
    private static final String RESOLVER = "service-resolver";

    private final TestServer server = new TestServer();
    private final Watches watches = server.node.watches();

    @AfterEach
    void close() {
        server.close();
    }

    /** Each case has a query, an entry that it ignores and an entry that wakes it. */
    static Stream<Arguments> queries() {
        IntentionQueryExact webToDb = new IntentionQueryExact("", "web", "", "db", "", "", "", "");
        return Stream.of(
                Arguments.of(new GetConfigEntry(DEFAULTS, "web"), DEFAULTS + "/db", DEFAULTS + "/web"),
                Arguments.of(new GetConfigEntry(DEFAULTS, "WEB"), RESOLVER + "/web", DEFAULTS + "/Web"),
                Arguments.of(new ListConfigEntries(DEFAULTS), RESOLVER + "/web", DEFAULTS + "/any"),
                Arguments.of(
                        new ListEntriesOfKinds(new TreeSet<>(List.of(DEFAULTS, INTENTIONS))),
                        RESOLVER + "/web",
                        INTENTIONS + "/db"),
                Arguments.of(new ListIntentions(), DEFAULTS + "/db", INTENTIONS + "/db"),
                Arguments.of(new GetIntention("an-id", null), DEFAULTS + "/db", INTENTIONS + "/db"),
                Arguments.of(new GetIntention("", webToDb), INTENTIONS + "/web", INTENTIONS + "/db"),
                Arguments.of(new MatchIntentions(false, List.of("DB")), INTENTIONS + "/web", INTENTIONS + "/db"),
                Arguments.of(new MatchIntentions(false, List.of("db")), DEFAULTS + "/db", INTENTIONS + "/*"),
                Arguments.of(new MatchIntentions(true, List.of("web")), DEFAULTS + "/web", INTENTIONS + "/db"));
    }

    @ParameterizedTest
    @MethodSource("queries")
    void unrelatedWriteCausesNoEvaluation(Query<?> query, String unrelated, String related) {
        long before = write(DEFAULTS + "/first");
        List<Long> woken = read(query, TestServer.blocking(before));
        long evaluations = watches.metrics().evaluations();

        write(unrelated);
        assertThat(watches.metrics().evaluations()).isEqualTo(evaluations);
        assertThat(woken).isEmpty();

        long index = write(related);
        assertThat(woken).containsExactly(index);
    }

    /** The index must not depend on whether a server has cached the result, or clients would see it go backward. */
    @Test
    void cachedResultReportsTheIndexOfTheTable() {
        Query<?> query = new GetConfigEntry(DEFAULTS, "web");
        List<Long> woken = read(query, TestServer.blocking(write(DEFAULTS + "/web")));
        long index = write(DEFAULTS + "/db");
        assertThat(read(query, TestServer.DEFAULT)).containsExactly(index);
        assertThat(woken).isEmpty();
    }

    /** Returns a list that receives the index of the response. */
    private <T> List<Long> read(Query<T> query, QueryOptions options) {
        List<Long> indexes = new ArrayList<>();
        watches.read(Read.row(query, (_, meta) -> meta.index()), options).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<RpcResponse<Long>>(RpcResponse<Long> response)) {
                indexes.add(response.value());
            }
        });
        return indexes;
    }

    private long write(String kindAndName) {
        int slash = kindAndName.indexOf('/');
        Map<String, Object> entry =
                Map.of("Kind", kindAndName.substring(0, slash), "Name", kindAndName.substring(slash + 1));
        ConfigEntryRequest request =
                new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, EntryReader.read(entry), TestServer.NO_TOKEN);
        server.node.consensus().apply(new Command(MessageType.CONFIG_ENTRY, request), Consensus.ANY_TERM);
        return server.node.consensus().snapshot().index();
    }
}
