package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Check;
import dev.praetor.client.HeldLock;
import dev.praetor.client.Instance;
import dev.praetor.client.Key;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.Versioned;
import dev.praetor.client.Watch;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract tests for the Java client, run against a live agent. */
abstract class ClientContract {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    record Pool(int size, Duration timeout) {}

    record Database(String host, int port) {}

    @TempDir
    private Path directory;

    private TestAgent agent;
    private PraetorClient client;

    /** Launches the agent under test with the given flags, without waiting for it to be ready. */
    abstract TestAgent launch(Path directory, List<String> flags);

    @BeforeEach
    void start() {
        agent = launch(directory, List.of("-dev"));
        agent.awaitLeader();
        client = client();
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close();
        }
        if (agent != null) {
            agent.close();
        }
    }

    private PraetorClient client() {
        return PraetorClient.builder()
                .addresses(agent.url())
                .lastKnown(directory.resolve("known"))
                .build();
    }

    /** Kills the agent and starts a new agent with no data on the same port. */
    private void restartEmpty() {
        agent.kill();
        int port = agent.httpPort();
        agent = launch(directory, List.of("-dev", "-http-port", Integer.toString(port)));
    }

    @Test
    @DisplayName("A record written by put comes back equal by get")
    void recordRoundTripsThroughPutAndGet() {
        Key<Pool> key = Key.json("a//b \u00e4/pool", Pool.class);
        Pool pool = new Pool(8, Duration.ofSeconds(5));
        client.keys().put(key, pool);
        assertThat(client.keys().get(key)).contains(pool);
        assertThat(client.keys().list("a//b")).containsOnlyKeys("a//b \u00e4/pool");
        client.keys().delete(key.name());
        assertThat(client.keys().get(key)).isEmpty();
    }

    @Test
    void onlyTheFirstCheckAndSetSucceeds() {
        Key<Integer> visits = Key.json("visits", Integer.class);
        assertThat(client.keys().putIfAbsent(visits, 1)).isTrue();
        assertThat(client.keys().putIfAbsent(visits, 1)).isFalse();
        Versioned<Integer> seen = client.keys().read(visits).orElseThrow();
        assertThat(client.keys().updateAndGet(visits, 0, count -> count + 1)).isEqualTo(2);
        assertThat(client.keys().replace(seen, 9)).isFalse();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        client.transaction().put("other", "x").unchanged(seen).commit())
                .withMessageContaining("unchanged visits");
        assertThat(client.transaction().replace(seen, 9).tryCommit()).isFalse();
        client.transaction()
                .replace(client.keys().read(visits).orElseThrow(), 9)
                .put("other", "x")
                .commit();
        assertThat(client.keys().list("")).containsExactlyInAnyOrderEntriesOf(Map.of("visits", "9", "other", "x"));
        client.keys().deleteAll("vis");
        assertThat(client.keys().list("")).containsOnlyKeys("other");
    }

    @Test
    @DisplayName("putAll of 128 keys is seen whole or not at all by a reader")
    void putAllOf128KeysIsSeenWholeOrNotAtAll() {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Integer> reader = client.async(() -> {
            int seen = 0;
            while (!done.get()) {
                SortedMap<String, String> all = client.keys().list("many/");
                assertThat(all.size()).isIn(0, 128);
                assertThat(all.values().stream().distinct().count()).isLessThanOrEqualTo(1);
                seen = all.size();
            }
            return seen;
        });
        for (int round = 0; round < 20; round++) {
            Map<String, String> values = new TreeMap<>();
            for (int i = 0; i < 128; i++) {
                values.put("many/" + i, "round " + round);
            }
            client.keys().putAll(values);
        }
        done.set(true);
        assertThat(reader.join()).isIn(0, 128);
    }

    @Test
    @DisplayName("A watch outlives an agent that was restarted with empty data")
    void watchOutlivesAnAgentRestartedWithEmptyData() throws InterruptedException {
        BlockingQueue<Optional<String>> received = new LinkedBlockingQueue<>();
        client.keys().put("colour", "blue");
        try (Watch<Optional<String>> colour = client.keys().watch("colour")) {
            colour.onChange(received::add);
            assertThat(received.poll(60, TimeUnit.SECONDS)).contains("blue");
            restartEmpty();
            assertThat(received.poll(60, TimeUnit.SECONDS)).isEmpty();
            client.keys().put("colour", "red");
            assertThat(received.poll(60, TimeUnit.SECONDS)).contains("red");
            assertThat(colour.silence()).isZero();
        }
    }

    @Test
    @DisplayName("The catalog lacks the instance after the block; without an address it has its agent's")
    void closingDeregistersTheInstance() {
        try (Registration registered = client.services()
                .register(Service.named("worker").port(80).tag("v2").meta("a", "b"))) {
            assertThat(client.services().instances("worker"))
                    .singleElement()
                    .isEqualTo(new Instance(registered.id(), "127.0.0.1", 80, Set.of("v2"), Map.of("a", "b"), 1));
        }
        assertThat(agent.get("/v1/catalog/service/worker").body()).isEqualTo("[]");
    }

    @Test
    @DisplayName("The agent is restarted with empty data: the instance is passing again, without any setting")
    void registrationComesBackAfterARestartWithEmptyData() {
        try (Registration registered =
                        client.services().register(Service.named("worker").port(80));
                Registration web = client.services()
                        .register(Service.named("web").port(agent.httpPort()).check(Check.http("/v1/status/leader")))) {
            restartEmpty();
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> client.services().instances("worker").size() == 1);
            await().atMost(TIMEOUT)
                    .until(() -> client.services().instances("web").size() == 1);
            assertThat(client.services().instances("worker").get(0).id()).isEqualTo(registered.id());
            assertThat(client.services().instances("web").get(0).id()).isEqualTo(web.id());
        }
    }

    @Test
    @DisplayName("register and bind return while there is no agent, and take effect when it is there")
    void registerAndBindTakeEffectOnceTheAgentStarts() {
        agent.kill();
        PraetorClient early = PraetorClient.builder()
                .addresses(agent.url())
                .timeout(Duration.ofMillis(500))
                .build();
        try (Registration worker = early.services().register(Service.named("worker"))) {
            Watch<Database> database = early.configuration("my").bind("database", new Database("localhost", 1));
            assertThat(database.current()).isEqualTo(new Database("localhost", 1));
            int port = agent.httpPort();
            agent = launch(directory, List.of("-dev", "-http-port", Integer.toString(port)));
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() ->
                            client.services().instances("worker").get(0).id().equals(worker.id()));
            client.keys().put("my/database/port", "2");
            await().atMost(TIMEOUT).until(() -> database.current().port() == 2);
        }
        early.close();
    }

    @Test
    @DisplayName("A watch outlives a snapshot that was restored")
    void watchOutlivesARestoredSnapshot() throws IOException, InterruptedException {
        client.keys().put("colour", "blue");
        Watch<Optional<String>> colour = client.keys().watch("colour");
        assertThat(colour.current()).contains("blue");
        HttpClient http = HttpClient.newHttpClient();
        URI snapshot = URI.create(agent.url() + "/v1/snapshot");
        byte[] archive = http.send(HttpRequest.newBuilder(snapshot).build(), HttpResponse.BodyHandlers.ofByteArray())
                .body();
        client.keys().put("colour", "red");
        await().atMost(TIMEOUT).until(() -> colour.current().orElseThrow().equals("red"));
        HttpRequest restore = HttpRequest.newBuilder(snapshot)
                .PUT(HttpRequest.BodyPublishers.ofByteArray(archive))
                .build();
        assertThat(http.send(restore, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);
        // Consul's index goes backwards on restore. A query with the old index blocks for its full one-minute wait.
        await().atMost(TIMEOUT.multipliedBy(2))
                .until(() -> colour.current().orElseThrow().equals("blue"));
        client.keys().put("colour", "green");
        await().atMost(TIMEOUT).until(() -> colour.current().orElseThrow().equals("green"));
    }

    @Test
    void instanceThatTurnsCriticalIsNotPicked() {
        AtomicBoolean healthy = new AtomicBoolean(true);
        Service worker = Service.named("worker").port(80);
        Check toggledCheck = Check.heartbeat(healthy::get).every(Duration.ofSeconds(1));
        try (Registration one = client.services().register(worker.id("one").check(toggledCheck));
                Registration other = client.services().register(worker.id("other"));
                Balancer balancer = client.services().balancer("worker", Balancing.ROUND_ROBIN)) {
            assertThat(List.of(balancer.next().id(), balancer.next().id()))
                    .containsExactlyInAnyOrder(one.id(), other.id());
            healthy.set(false);
            await().atMost(TIMEOUT)
                    .until(() ->
                            Stream.generate(() -> balancer.next().id()).limit(2).allMatch("other"::equals));
        }
    }

    @Test
    @DisplayName(
            "With all servers stopped, and the application restarted: pick() and current() answer from the last-known"
                    + " file")
    void lastKnownDataOutlivesClusterAndApplication() {
        client.keys().put("my/config/database/host", "db1");
        Registration orders = client.services().register(Service.named("orders").port(80));
        assertThat(client.configuration("my/config")
                        .bind("database", new Database("localhost", 1))
                        .current())
                .isEqualTo(new Database("db1", 1));
        assertThat(client.services().balancer("orders", Balancing.RANDOM).next().id())
                .isEqualTo(orders.id());
        await().atMost(TIMEOUT)
                .until(() -> directory
                                .resolve("known/praetor-last-known.json")
                                .toFile()
                                .length()
                        > 100);
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(directory.resolve("known/praetor-last-known.json"))
                        .contains("orders"));
        agent.kill();
        client.close();
        client = client();
        try (Balancer balancer = client.services().balancer("orders", Balancing.RANDOM)) {
            assertThat(balancer.pick().instance().id()).isEqualTo(orders.id());
        }
        assertThat(client.configuration("my/config")
                        .bind("database", new Database("localhost", 1))
                        .current())
                .isEqualTo(new Database("db1", 1));
    }

    @Test
    @DisplayName("The fence rises with each holder, and a write under a lost lock is refused by the server")
    void fenceIncreasesAndALostLockRejectsWrites() {
        HeldLock first = client.locks().acquire("job");
        assertThat(client.locks().tryAcquire("job", Duration.ZERO)).isEmpty();
        client.transaction().under(first).put("job/last", "one").commit();
        CompletableFuture<HeldLock> waiting = client.async(() -> client.locks().acquire("job"));
        first.close();
        assertThat(first.isHeld()).isFalse();
        HeldLock second = waiting.join();
        assertThat(second.fence()).isGreaterThan(first.fence());
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() ->
                        client.transaction().under(first).put("job/last", "two").commit())
                .withMessageContaining("held job");
        assertThat(client.keys().get("job/last")).contains("one");
        second.close();
    }

    @Test
    void nextCandidateLeadsWhenTheLeaderStops() throws Exception {
        BlockingQueue<String> leaders = new LinkedBlockingQueue<>();
        AutoCloseable one = client.locks().lead("leader", lock -> lead("one", leaders));
        assertThat(leaders.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
        AutoCloseable other = client.locks().lead("leader", lock -> lead("other", leaders));
        one.close();
        assertThat(leaders.poll(60, TimeUnit.SECONDS)).isEqualTo("one ends");
        assertThat(leaders.poll(60, TimeUnit.SECONDS)).isEqualTo("other");
        other.close();
        assertThat(leaders.poll(60, TimeUnit.SECONDS)).isEqualTo("other ends");
    }

    private static void lead(String name, BlockingQueue<String> leaders) {
        leaders.add(name);
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException inDoubt) {
            leaders.add(name + " ends");
        }
    }

    @Test
    void statusNamesTheLeader() {
        assertThat(client.status().reachable()).isTrue();
        assertThat(client.status().leader()).startsWith("127.0.0.1:");
        assertThat(client.status().silence()).isZero();
    }
}
