package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that the agent has one mechanism each for waits, backoff, query pacing and confirming servers. The rules search
 * the sources for the usual ways to rebuild one, because a class's dependencies do not show its arithmetic.
 */
class AsyncRulesTest {

    private record Code(String name, String text) {}

    private static List<Code> sources = List.of();

    @BeforeAll
    static void readSources() throws IOException {
        sources = new AgentSources()
                .all().stream()
                        .map(source -> new Code(source.simpleName(), source.code()))
                        .toList();
    }

    private static List<String> classesWith(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return sources.stream()
                .filter(code -> pattern.matcher(code.text()).find())
                .map(Code::name)
                .toList();
    }

    @Test
    void onlyReplyWaitsForAnOutcome() {
        assertThat(classesWith("(Future|BlockingQueue)<Outcome<"))
                .as("use Reply.await")
                .contains("Reply")
                // The other two have several requests in flight while they wait.
                .isSubsetOf("Reply", "GossipAccessClient", "RestoreProposals");
    }

    @Test
    void onlyReplyDefersAnOperation() {
        assertThat(classesWith("done\\(\\)\\.then\\(")).as("use Reply.defer").containsExactly("Reply");
    }

    @Test
    void onlyBackoffDoublesADelay() {
        String delay = "(?<!max)(?i:delay|pause|backoff|retry)\\w*";
        assertThat(classesWith(String.join(
                        "|",
                        "(multipliedBy|ofSeconds|ofMillis)\\(\\w+ <<",
                        "(?i:nanos|millis)(\\(\\))? <<",
                        "<< (Math\\.\\w+)?\\(?(fail|attempt|retries|round)",
                        delay + "(\\.multipliedBy\\(2\\)| \\*=? 2\\b)",
                        " 2 \\* " + delay,
                        "\\(2 \\* " + delay)))
                .as("use Backoff")
                .contains("Backoff")
                // The pause between two views depends on how long the last one lived, not on a count of failures.
                .isSubsetOf("Backoff", "ViewPolicy");
    }

    @Test
    void queryLoopsShareTheirPacing() {
        List<String> unpaced = new ArrayList<>(classesWith("\\.minQueryIndex\\((?!0?\\))"));
        List<String> paced = classesWith("import [a-z.]+(QueryPacing|BlockingQueryLoop);");
        unpaced.removeAll(paced);
        assertThat(paced).contains("BlockingQueryLoop", "InputWatch", "TokenReplacement", "TokenWatches", "TrustWatch");
        assertThat(unpaced)
                .as("use BlockingQueryLoop or QueryPacing")
                .isSubsetOf(
                        // These build a query for their caller.
                        "CommonParameters",
                        "DefaultsQuery",
                        "PeeringService",
                        "RequestBodies",
                        "RootsQuery",
                        "StreamedHealth",
                        // These serve one request or stream, and end with it.
                        "ClusterApi",
                        "Events",
                        "QuerySubscription",
                        "WatchRoots",
                        // The leader follows the primary datacenter at its own rate.
                        "CaManager",
                        "Round");
    }

    @Test
    void onlyPeerCallsConfirmsAServer() {
        // An agent's confirmation of a CA rotation is not a call back.
        assertThat(
                        classesWith(
                                "Methods\\.CONFIRM(?<!ClusterCaMethods\\.CONFIRM)(?<!\\.(confirm|method)\\(\\w{1,40}\\.CONFIRM)"))
                .as("use PeerCalls.confirm")
                .isEmpty();
        assertThat(classesWith("\\.confirm\\(\\w+Methods\\.CONFIRM"))
                .contains("ProbeCalls", "RaftJournalPeers", "ReportCalls", "SettingsExchange");
        assertThat(classesWith("new PeerClient\\([\\w.()]+\\)\\.call\\("))
                .as("keep a PeerCalls instead of creating a client for each call")
                .isEmpty();
    }

    @Test
    void onlyPeerCallsCallsAServerById() {
        List<String> resolving = new ArrayList<>(classesWith("servers\\(\\)(\\.server\\(|::server\\b)"));
        resolving.retainAll(classesWith("new PeerClient\\("));
        assertThat(resolving).as("use ServerContext.peers()").containsExactly("PeerCalls");
    }
}
