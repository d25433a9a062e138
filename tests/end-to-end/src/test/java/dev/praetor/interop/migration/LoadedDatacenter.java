package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static dev.praetor.interop.migration.MigratingDatacenter.leaderOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Three Consul servers and three Praetor servers under writes. Owned by the test thread. */
final class LoadedDatacenter implements AutoCloseable {
    static final String API = "/v1/praetor/migration";
    static final String LONG_PAUSE = "{\"MaxPause\": \"30s\"}";

    final List<Machine> consul;
    final List<Machine> praetor;
    private final List<Machine> all;
    private final MigratingDatacenter datacenter;
    private final KeyWriters writers;

    LoadedDatacenter(Path directory, String config) {
        this(RealConsul.require(), directory, config);
    }

    LoadedDatacenter(RealConsul release, Path directory, String config) {
        datacenter = new MigratingDatacenter(release, directory, "dc1", config);
        try {
            consul = datacenter.startConsul(3);
            praetor = datacenter.startStandbys(3);
        } catch (RuntimeException | AssertionError failure) {
            datacenter.close();
            throw failure;
        }
        all = Stream.concat(consul.stream(), praetor.stream()).toList();
        writers = new KeyWriters(all);
    }

    Machine startClient(String config) {
        return datacenter.startClientWith(config);
    }

    /** Makes Consul's servers leave, and prepares them to join Praetor's when they start again. */
    void retireConsul() {
        consul.stream()
                .map(server -> CompletableFuture.runAsync(server::leave, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        consul.forEach(server -> server.configure(MigratingDatacenter.join(praetor)));
    }

    /** Kills Consul's servers while they are in charge, and checks that each recovers every write from its own disk. */
    void restartConsul() {
        consul.forEach(Machine::kill);
        consul.forEach(Machine::start);
        verify();
        consul.forEach(writers::verifyOwnState);
    }

    String status() {
        return leaderOf(praetor).get(API);
    }

    String phase() {
        return Machine.field(status(), "Phase");
    }

    /** Waits until a move can start with all six servers. */
    void awaitReady() {
        // Consul may not notice a server that left and rejoined until its next reconciliation, a minute later.
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    if (phase().equals("active")) {
                        assertThat(status().split("\"Following\":true", -1)).hasSize(4);
                    } else {
                        leaderOf(praetor).put(API + "/run", "{\"DryRun\": true, \"Force\": true}");
                    }
                });
    }

    /** Moves the datacenter through a follower, and checks the writes. */
    void move(String direction) {
        HttpResponse<String> response = tryToMove(direction);
        if (response.body().contains(MigratingDatacenter.REDIRECT_UNDONE)) {
            response = tryToMove(direction);
        }
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(Machine.field(response.body(), "Phase")).isEqualTo(direction.equals("run") ? "active" : "standby");
        if (direction.equals("run")) {
            assertThat(Machine.field(response.body(), "Result"))
                    .as(response.body())
                    .isEqualTo("equal");
        }
        verify();
    }

    private HttpResponse<String> tryToMove(String direction) {
        Machine follower = praetor.stream()
                .filter(server -> !server.isLeader())
                .findFirst()
                .orElseThrow();
        // The operation outlasts a request that times out, and the next request joins it.
        return Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> follower.send("PUT", API + "/" + direction, LONG_PAUSE),
                        each -> !each.body().contains("i/o deadline reached"));
    }

    /** Brings the datacenter to the phase in which this direction starts. */
    void prepare(String direction) {
        awaitReady();
        if (phase().equals("active") == direction.equals("run")) {
            move(direction.equals("run") ? "back" : "run");
            awaitReady();
        }
    }

    /** Starts a move, and returns its pending response as soon as the leader logs the step. */
    Future<?> startUntil(String direction, String step) {
        Machine leader = leaderOf(praetor);
        int offset = leader.log().length();
        Future<?> response = leader.sendAsync("PUT", API + "/" + direction, LONG_PAUSE);
        Awaitility.await("the step " + step)
                .atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> leader.log().indexOf("step=" + step, offset) >= 0);
        return response;
    }

    /** Waits until no operation is running, and checks that one cluster has every write. */
    void verify() {
        eventually(() ->
                assertThat(Machine.field(status(), "Step")).as(this::status).isEmpty());
        writers.verify(all.stream().filter(Machine::isRunning).toList());
        eventually(
                () -> assertThat(consul.stream().filter(Machine::isLeader)).hasSize(phase().equals("active") ? 0 : 1));
    }

    @Override
    public void close() {
        writers.close();
        datacenter.close();
    }
}
