package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Origin;
import dev.praetor.base.log.DebugLog;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.removal.PendingRemoval;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** Covers semantics.md section 6. */
class AntiEntropyTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final LocalState local = new LocalState();
    private final FakeCatalog catalog = new FakeCatalog();
    private final NodeIdentity node =
            new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of("lan", "127.0.0.1"), Map.of("k", "v"), null);
    private final FakeStore store = new FakeStore();
    private final AgentTokens tokens = new AgentTokens(null);
    private final List<String> blocked = new ArrayList<>();
    private final AntiEntropy antiEntropy = withExecutor(Runnable::run);

    private AntiEntropy withExecutor(Executor executor) {
        return new AntiEntropy(
                SyncSettings.DEFAULTS,
                node,
                local,
                catalog,
                store,
                tokens,
                new Blocked(blocked),
                timers,
                new ManualClock(),
                executor,
                new Random(1),
                () -> 1);
    }

    private record Blocked(List<String> blocked) implements AclObserver {

        @Override
        public void blocked(String operation) {
            blocked.add(operation);
        }
    }

    private void start() {
        antiEntropy.start(List.of(), (id, nanos) -> Reply.of(Done.DONE), _ -> Reply.of(true), (_, _) -> true);
    }

    private void service(String id) {
        service(id, "", Origin.API);
    }

    private void service(String id, String token, Origin origin) {
        local.update(snapshot -> snapshot.with(
                new LocalService(new NodeServiceBuilder().id(id).service(id).build(), token, origin)));
    }

    private void check(String status, String output) {
        LocalCheck check = CheckTypes.local("\"TTL\":\"1h\"").with(status, output, null);
        local.update(snapshot -> snapshot.with(check));
    }

    private List<String> writes() {
        List<String> writes = List.copyOf(catalog.writes);
        catalog.writes.clear();
        return writes;
    }

    private static List<Outcome<Done>> outcomes(Reply<Done> reply) {
        List<Outcome<Done>> outcomes = new ArrayList<>();
        reply.whenDone(outcomes::add);
        return outcomes;
    }

    @Test
    void pushesTheNodeAndLaterEveryEdit() {
        start();
        assertThat(writes()).containsExactly("node");
        service("web");
        check("passing", "fine");
        assertThat(writes()).containsExactly("+service web", "+check x fine");
        local.update(snapshot -> snapshot.withoutService("web"));
        assertThat(writes()).containsExactly("-service web");
        assertThat(catalog.reads).isEqualTo(1);
    }

    @Test
    void pushesANodeWhoseDatacenterWasRenamed() {
        start();
        writes();
        catalog.node = NodeBuilder.from(catalog.node).datacenter("old").build();
        timers.advance(Duration.ofMinutes(10));
        assertThat(writes()).containsExactly("node");
        assertThat(catalog.node.datacenter()).isEqualTo("dc1");
    }

    @Test
    void ignoresTheServicesOfANodeThatMatchedByItsIdPrefix() {
        catalog.node = new NodeBuilder().id("other-id").node("other").build();
        for (String id : List.of("web", "foreign")) {
            catalog.services.put(id, new NodeServiceBuilder().id(id).service(id).build());
        }
        service("web");
        start();
        assertThat(writes()).containsExactly("node", "+service web");
    }

    @Test
    void touchesNothingWhilePausedAndCatchesUpAtOnce() {
        antiEntropy.setPaused(true);
        service("web");
        start();
        assertThat(outcomes(antiEntropy.push())).hasSize(1);
        timers.advance(Duration.ofMinutes(5));
        assertThat(writes()).isEmpty();
        assertThat(catalog.reads).isZero();
        antiEntropy.setPaused(false);
        assertThat(writes()).contains("+service web");

        antiEntropy.setPaused(true);
        local.update(snapshot -> snapshot.withoutService("web"));
        assertThat(writes()).isEmpty();
        antiEntropy.setPaused(false);
        assertThat(writes()).containsExactly("-service web");
        // A whole fleet resumes at once after an outage, so resuming must not add a full sync.
        assertThat(catalog.reads).isEqualTo(1);
    }

    @Test
    void runsAFullSyncEveryOneToTwoMinutes() {
        service("web");
        start();
        writes();
        catalog.services.clear();
        catalog.services.put(
                "stray", new NodeServiceBuilder().id("stray").service("stray").build());
        timers.advance(Duration.ofMinutes(2));
        assertThat(writes()).containsExactlyInAnyOrder("+service web", "-service stray");
        assertThat(catalog.reads).isEqualTo(2);
    }

    @Test
    void readsAgainFromTheLeaderIfAStaleReadIsOlderThanTwoSeconds() {
        catalog.lag = Duration.ofSeconds(2);
        start();
        assertThat(catalog.reads).isEqualTo(1);
        catalog.lag = Duration.ofMillis(2001);
        timers.advance(Duration.ofMinutes(2));
        assertThat(catalog.reads).isEqualTo(3);
    }

    @Test
    void pushWaitsForTheRoundThatIncludesTheChange() {
        start();
        catalog.holding = true;
        service("web");
        List<Outcome<Done>> first = outcomes(antiEntropy.push());
        assertThat(first).isEmpty();
        catalog.release();
        assertThat(first).containsExactly(new Outcome.Success<>(Done.DONE));
        assertThat(catalog.services).containsOnlyKeys("web");
    }

    @Test
    void closeSkipsAPendingRound() {
        List<Runnable> rounds = new ArrayList<>();
        AntiEntropy closed = withExecutor(rounds::add);
        closed.start(List.of(), (id, nanos) -> Reply.of(Done.DONE), _ -> Reply.of(true), (_, _) -> true);
        assertThat(rounds).hasSize(1);
        closed.close();
        rounds.forEach(Runnable::run);
        assertThat(catalog.reads).isZero();
    }

    @Test
    void aFailureIsRetriedAndReleasesWaiters() {
        start();
        writes();
        catalog.failure = "No cluster leader";
        service("web");
        assertThat(outcomes(antiEntropy.push())).containsExactly(new Outcome.Success<>(Done.DONE));
        assertThat(writes()).isEmpty();
        timers.advance(Duration.ofSeconds(31));
        catalog.failure = null;
        timers.advance(Duration.ofSeconds(31));
        assertThat(writes()).containsExactly("+service web");
    }

    @Test
    void logsEachTransitionButNoPartialSync() {
        List<String> lines = DebugLog.during("agent.anti_entropy:", () -> {
            start();
            service("web");
            catalog.failure = "No cluster leader";
            service("api");
            service("db");
            catalog.failure = null;
            timers.advance(Duration.ofSeconds(31));
            antiEntropy.setPaused(true);
            antiEntropy.setPaused(true);
            antiEntropy.setPaused(false);
            antiEntropy.tokensChanged();
        });

        assertThat(lines)
                .containsExactly(
                        "full sync requested: reason=\"the agent has started\"",
                        "sync is failing: reason=\"a catalog read or write has failed\"",
                        "full sync requested: reason=\"retrying a failed sync\"",
                        "sync has recovered: reason=\"a round has succeeded\"",
                        "sync paused: reason=\"the node is not admitted\"",
                        "sync resumed: reason=\"the node is admitted\"",
                        "full sync requested: reason=\"a token has changed\"");
    }

    @Test
    void onlyTheFirstFailureIsRetriedSoon() {
        start();
        writes();
        catalog.failure = "Node name n is reserved";
        service("web");
        catalog.failure = null;
        timers.advance(Duration.ofSeconds(2));
        assertThat(writes()).containsExactly("+service web");

        catalog.failure = "No cluster leader";
        service("api");
        timers.advance(Duration.ofSeconds(2));
        catalog.failure = null;
        timers.advance(Duration.ofSeconds(10));
        assertThat(writes()).isEmpty();
        timers.advance(Duration.ofSeconds(30));
        assertThat(writes()).containsExactly("+service api");
    }

    @Test
    void aFailedFirstReadIsRetried() {
        catalog.failure = "No cluster leader";
        start();
        catalog.failure = null;
        timers.advance(Duration.ofSeconds(31));
        assertThat(writes()).containsExactly("node");
    }

    @Test
    void deniedWriteIsNotRetriedUntilItChanges() {
        start();
        writes();
        catalog.failure = "Permission denied: token lacks permission";
        service("web");
        catalog.failure = null;
        service("other");
        assertThat(writes()).containsExactly("+service other");
        timers.advance(Duration.ofMinutes(2));
        assertThat(writes()).containsExactly("+service web");
    }

    /** semantics.md 6.5. The token used for deregistration was verified against Consul. */
    @Test
    void writesWithTheServiceTokenOrAgentTokens() throws IOException {
        tokens.set(AgentToken.DEFAULT, "default");
        tokens.set(AgentToken.AGENT, "agent");
        tokens.set(AgentToken.REGISTRATION, "files");
        start();
        service("api");
        service("config", "", Origin.CONFIG);
        service("own", "own", Origin.CONFIG);
        local.update(snapshot -> snapshot.withoutService("own"));
        assertThat(writes()).containsExactly("node", "+service api", "+service config", "+service own", "-service own");
        assertThat(catalog.tokens).containsExactly("agent", "default", "files", "own", "agent");
    }

    @Test
    void retriesDeniedWritesImmediatelyWithANewToken() throws IOException {
        tokens.onChange(antiEntropy::tokensChanged);
        start();
        writes();
        catalog.failure = "ACL not found";
        service("web");
        catalog.failure = null;
        tokens.set(AgentToken.DEFAULT, "new");
        assertThat(writes()).containsExactly("+service web");
        assertThat(blocked).containsExactly("service.registration");
    }

    @Test
    void sendsTheFirstOutputAtOnce() {
        start();
        check("critical", "");
        writes();
        check("critical", "connection refused");
        assertThat(writes()).containsExactly("+check x connection refused");
        check("critical", "timeout");
        assertThat(writes()).isEmpty();
    }

    @Test
    void sendsAChangeBetweenTheOtherRoleAndAFailureAtOnce() {
        String otherRole = "PostgreSQL db:5432: wrong role: the server is a replica";
        start();
        check("critical", otherRole);
        writes();
        check("critical", "PostgreSQL db:5432: connection refused");
        assertThat(writes()).containsExactly("+check x PostgreSQL db:5432: connection refused");
        check("critical", "PostgreSQL db:5432: i/o timeout");
        assertThat(writes()).isEmpty();
        check("critical", otherRole);
        assertThat(writes()).containsExactly("+check x " + otherRole);
    }

    @Test
    void sendsANewTimelineAtOnce() {
        String primary = "PostgreSQL db:5432: Success (primary), system 7, timeline %d, started 1";
        start();
        check("passing", primary.formatted(1));
        writes();
        check("passing", primary.formatted(2));
        assertThat(writes()).containsExactly("+check x " + primary.formatted(2));
    }

    /** Removing it would make the servers forget the newer timeline. */
    @Test
    void leavesAnExclusionAlone() {
        service("pg");
        start();
        writes();
        catalog.checks.put("_excluded:x", Exclusions.of("n", "pg", "_excluded:x", "Old primary"));
        catalog.checks.put("stray", Exclusions.of("n", "pg", "stray", ""));
        timers.advance(Duration.ofMinutes(2));
        assertThat(writes()).containsExactly("-check stray");
    }

    @Test
    void defersOutputOnlyUpdates() {
        start();
        check("passing", "one");
        assertThat(writes()).containsExactly("node", "+check x one");
        check("passing", "two");
        check("passing", "three");
        timers.advance(Duration.ofSeconds(149));
        assertThat(writes()).isEmpty();
        timers.advance(Duration.ofSeconds(301));
        assertThat(writes()).containsExactly("+check x three");
        check("critical", "four");
        assertThat(writes()).containsExactly("+check x four");
    }

    @Test
    void syncsThousandsOfServicesWithoutRecursion() {
        start();
        writes();
        catalog.holding = true;
        for (int index = 0; index < 5_000; index++) {
            service("s" + index);
        }
        catalog.release();
        assertThat(catalog.services).hasSize(5_000);
    }

    @Test
    void retriesAsSoonAsAServerIsAvailable() {
        catalog.failure = "No known Consul servers";
        service("web");
        start();
        catalog.failure = null;
        antiEntropy.serverFound();
        timers.advance(Duration.ofMillis(10));
        assertThat(writes()).containsExactly("node", "+service web");
    }

    @Test
    void writesNothingOnceClosed() {
        start();
        writes();
        antiEntropy.close();
        service("web");
        assertThat(outcomes(antiEntropy.push())).hasSize(1);
        timers.advance(Duration.ofMinutes(10));
        assertThat(writes()).isEmpty();
    }

    @Test
    void catalogConvergesAfterRandomEditsAndFailures() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        start();
        for (int edit = 0; edit < 2_000; edit++) {
            String id = "s" + random.nextInt(8);
            catalog.failure = random.nextInt(10) == 0 ? "No cluster leader" : null;
            if (random.nextBoolean()) {
                int port = random.nextInt(3);
                local.update(snapshot -> snapshot.with(new LocalService(
                        new NodeServiceBuilder().id(id).service(id).port(port).build(), "", Origin.API)));
            } else {
                local.update(snapshot -> snapshot.withoutService(id));
            }
            if (random.nextInt(20) == 0) {
                catalog.services.remove("s" + random.nextInt(8));
            }
        }
        catalog.failure = null;
        timers.advance(Duration.ofMinutes(2));
        assertThat(catalog.services.values())
                .as("seed %d", seed)
                .containsExactlyElementsOf(local.snapshot().services().values().stream()
                        .map(LocalService::service)
                        .toList());
    }

    @Test
    void aRoundThatThrowsIsCountedAndRetried() {
        long failures = Tasks.failures().getOrDefault("anti_entropy", 0L);
        PendingRemoval removal = new PendingRemoval("gone", Duration.ZERO, 1);
        catalog.removals.add(removal);
        service("gone");
        antiEntropy.start(
                List.of(),
                (id, nanos) -> {
                    throw new IllegalStateException("cannot deregister");
                },
                _ -> Reply.of(true),
                (_, _) -> true);
        assertThat(Tasks.failures()).containsEntry("anti_entropy", failures + 1);
        assertThat(catalog.services).isEmpty();

        catalog.removals.clear();
        timers.advance(Duration.ofSeconds(30));
        assertThat(catalog.services).containsOnlyKeys("gone");
    }
}
