package dev.praetor.interop.architecture;

import static dev.praetor.interop.architecture.CodeRules.anyMethod;
import static dev.praetor.interop.architecture.CodeRules.forbid;
import static dev.praetor.interop.architecture.CodeRules.uses;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.ProbeMethods;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Checks that the agent has one mechanism each for waits, backoff, query pacing and confirming servers. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class AsyncRulesTest {

    private static final String[] SCALING = {"multipliedBy", "ofSeconds", "ofMillis", "ofNanos"};

    @ArchTest
    static final ArchRule onlyReplyWaitsForAnOutcome = forbid(
            "wait for a reply without Reply.await",
            anyMethod(uses(Reply.class, "whenDone"))
                    .and(anyMethod(uses(BlockingQueue.class, "take", "poll").or(uses(Future.class, "get", "join")))),
            Violations.class,
            "Reply",
            // These have several requests in flight while they wait.
            "GossipAccessClient",
            "RestoreProposals",
            "StatusClient",
            // This waits for the end of a leave, whatever its outcome.
            "AgentProcess");

    @ArchTest
    static final ArchRule onlyReplyDefersAnOperation = forbid(
            "call Reply.done().then instead of Reply.defer",
            anyMethod(uses(Reply.class, "done")).and(type -> Bytecode.chains(type, "done", "then")),
            Violations.class,
            "Reply");

    @ArchTest
    static final ArchRule onlyBackoffGrowsADelay = forbid(
            "multiply a stored delay instead of using Backoff",
            anyMethod(uses(Duration.class, "multipliedBy").and(uses(AsyncRulesTest::updatesADuration))),
            Violations.class,
            "Backoff");

    @ArchTest
    static final ArchRule onlyBackoffShiftsADelay = forbid(
            "compute an exponential delay instead of using Backoff",
            anyMethod(uses(Duration.class, SCALING)).and(type -> Bytecode.passesShifted(type, SCALING)),
            Violations.class,
            "Backoff");

    @ArchTest
    static final ArchRule queryLoopsShareTheirPacing = forbid(
            "send a blocking query without BlockingQueryLoop or QueryPacing",
            anyMethod(uses(QueryOptionsBuilder.class, "minQueryIndex"))
                    .and(type -> Bytecode.passesVariable(type, "minQueryIndex") && !isPaced(type)),
            Violations.class,
            // These build a query for their caller.
            "CommonParameters",
            "PeeringService",
            "QueryOptionsBuilder",
            "RequestBodies",
            "StreamedHealth",
            // These serve one request or stream, and end with it.
            "ClusterApi",
            "Events",
            "QuerySubscription",
            "WatchRoots",
            // The leader follows the primary datacenter at its own rate.
            "CaManager",
            "Round");

    @ArchTest
    static final ArchRule onlyPeerCallsConfirmsAServer = forbid(
            "confirm a server's claim without PeerCalls.confirm",
            anyMethod(uses(AsyncRulesTest::readsAConfirmationMethod)
                    .and(uses(PeerCalls.class, "confirm").negate())
                    .and(uses(access -> access.getName().equals("method")).negate())),
            Violations.class,
            "\\w+Methods");

    @ArchTest
    static final ArchRule peerClientsAreKept = forbid(
            "create a PeerClient for each call",
            anyMethod(uses(PeerClient.class, "<init>").and(uses(PeerClient.class, "call"))),
            Violations.class,
            // These call several servers with one client, before the node has joined a cluster.
            "Bootstrap",
            "GossipAccessClient");

    @ArchTest
    static final ArchRule onlyPeerCallsCallsAServerById = forbid(
            "call a server by its ID without ServerContext.peers()",
            anyMethod(uses(ServerLinks.Directory.class, "server")).and(anyMethod(uses(PeerClient.class, "<init>"))),
            Violations.class,
            "PeerCalls");

    private static boolean updatesADuration(JavaAccess<?> access) {
        return access instanceof JavaFieldAccess field
                && field.getAccessType() == JavaFieldAccess.AccessType.SET
                && field.getOrigin().isMethod()
                && field.getTarget().getRawType().isEquivalentTo(Duration.class);
    }

    private static boolean isPaced(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                        .map(Dependency::getTargetClass)
                        .anyMatch(JavaClass.Predicates.belongToAnyOf(QueryPacing.class, BlockingQueryLoop.class))
                || type.getEnclosingClass().filter(AsyncRulesTest::isPaced).isPresent();
    }

    private static boolean readsAConfirmationMethod(JavaAccess<?> access) {
        return access.getName().startsWith("CONFIRM")
                && access.getTargetOwner().getSimpleName().endsWith("Methods")
                // An agent's confirmation of a CA rotation is not a call back.
                && !access.getTargetOwner().isEquivalentTo(ClusterCaMethods.class);
    }

    /** Breaks every rule. */
    static final class Violations {
        private Duration delay = Duration.ofSeconds(1);

        Outcome<String> waits(Reply<String> reply) {
            CompletableFuture<Outcome<String>> outcome = new CompletableFuture<>();
            reply.whenDone(outcome::complete);
            return outcome.join();
        }

        Reply<String> defers(String value) {
            return Reply.done().then(_ -> Reply.of(value));
        }

        void backsOff(int failures) {
            delay = delay.multipliedBy(1L << failures);
        }

        QueryOptionsBuilder blocks(long index) {
            return new QueryOptionsBuilder().minQueryIndex(index);
        }

        Reply<Boolean> confirms(ServerLinks links, String id) {
            return new PeerClient(links.calls()).call(links.servers().server(id), ProbeMethods.CONFIRM, null, delay);
        }
    }
}
