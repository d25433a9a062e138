package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SidecarFleet;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Measures what sidecars cost a server: connecting, idling, and the changes that reach them.
 *
 * @param services the number of services, each with ten sidecars; more than {@link MeshData#UPSTREAMS}
 */
record Sidecars(String name, int services, Load load) implements Scenario {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int QUIET_MILLIS = 100;
    private static final int TICK_MICROS = 10_000;
    private static final int LEAVES = 300;

    @Override
    public boolean usesMesh() {
        return true;
    }

    @Override
    public List<Measurement> run(Target target) throws IOException {
        InetSocketAddress grpc = target.grpcAddress().orElse(null);
        if (grpc == null) {
            return List.of();
        }
        try (SimpleClient client = new SimpleClient(target.address());
                SidecarFleet fleet = new SidecarFleet(grpc)) {
            return new Run(target, client, fleet).measure(name, new MeshData(services), load);
        }
    }

    /** One run of the scenario. Not thread-safe. */
    private static final class Run {
        private final Target target;
        private final SimpleClient client;
        private final SidecarFleet fleet;
        private final List<Measurement> results = new ArrayList<>();
        private double idleMicrosPerSecond;
        private int changes;

        Run(Target target, SimpleClient client, SidecarFleet fleet) {
            this.target = target;
            this.client = client;
            this.fleet = fleet;
        }

        List<Measurement> measure(String name, MeshData mesh, Load load) throws IOException {
            mesh.register(client);
            awaitCa();
            int sidecars = mesh.services() * MeshData.INSTANCES;
            ResourceUsage usage = ResourceUsage.of(target);
            for (int sidecar = 0; sidecar < sidecars; sidecar++) {
                int service = sidecar / MeshData.INSTANCES;
                fleet.connect(MeshData.node(service, sidecar % MeshData.INSTANCES), MeshData.proxyId(service));
            }
            await(0);
            Pause.ofMillis(3000);
            await(0);
            results.add(new Measurement(name + ": CPU to connect all", "ms", usage.cpuMicros() / 1000, 0.2));
            results.add(new Measurement(name + ": resident memory per stream", "B", usage.grownBytes() / sidecars));
            ResourceUsage idle = ResourceUsage.of(target);
            Pause.ofMillis(load.time().toMillis());
            idleMicrosPerSecond = idle.cpuMicros() * 1000 / load.time().toMillis();
            results.add(new Measurement(name + ": idle CPU per second", "us", idleMicrosPerSecond, 0.1));

            change(
                    name + ": flapping instance",
                    load,
                    0.03,
                    MeshData.INSTANCES * MeshData.UPSTREAMS,
                    number -> MeshData.checkUpdate(number % 2 == 0 ? "critical" : "passing", ""));
            client.mustCall(MeshData.checkUpdate("passing", ""));
            change(name + ": check output", load, 0.01, 0, number -> MeshData.checkUpdate("passing", "run " + number));
            change(
                    name + ": one service's intention",
                    load,
                    0.002,
                    MeshData.INSTANCES,
                    number -> mesh.intentions(0, "x" + number));
            change(
                    name + ": wildcard intention",
                    load,
                    0.01,
                    sidecars,
                    number -> MeshData.wildcardIntentions("y" + number));
            change(
                    name + ": unused entry",
                    load,
                    Double.NaN,
                    0,
                    number -> Requests.put("/v1/config", """
                        {"Kind": "service-resolver", "Name": "unused", "ConnectTimeout": "%ds"}\
                        """.formatted(number + 1)));
            signLeaves("warm");
            results.add(new Measurement(name + ": CPU per leaf", "us", signLeaves("leaf") / LEAVES, 1));
            return results;
        }

        private void awaitCa() throws IOException {
            long started = System.nanoTime();
            while (!client.call(Requests.get("/v1/connect/ca/roots")).body().contains("BEGIN CERTIFICATE")) {
                pauseWithin(started, "the CA has no root");
            }
        }

        private double signLeaves(String prefix) throws IOException {
            ResourceUsage usage = ResourceUsage.of(target);
            for (int leaf = 0; leaf < LEAVES; leaf++) {
                client.mustCall(Requests.get("/v1/agent/connect/ca/leaf/" + prefix + leaf));
            }
            return usage.cpuMicros();
        }

        /** Measures a change without the idle CPU time. Each change must reach the expected number of sidecars. */
        private void change(String label, Load load, double budget, int expected, IntFunction<byte[]> request)
                throws IOException {
            repeat(load.warmUp(), expected, request);
            ResourceUsage usage = ResourceUsage.of(target);
            long responses = fleet.responses();
            long bytes = fleet.responseBytes();
            long started = System.nanoTime();
            double rounds = repeat(load.time(), expected, request);
            double cpu = usage.cpuMicros() - idleMicrosPerSecond * (System.nanoTime() - started) / 1e9;
            results.add(new Measurement(label + ", CPU", "us", Math.max(0, cpu) / rounds, budget));
            results.add(new Measurement(label + ", responses", "", (fleet.responses() - responses) / rounds));
            results.add(new Measurement(label + ", sent", "B", (fleet.responseBytes() - bytes) / rounds));
        }

        /** Makes changes for the given time, at least one, and returns their number. */
        private int repeat(Duration time, int expected, IntFunction<byte[]> request) throws IOException {
            long started = System.nanoTime();
            int rounds = 0;
            do {
                long responses = fleet.responses() + expected;
                client.mustCall(request.apply(changes++));
                await(responses);
                rounds++;
            } while (System.nanoTime() - started < time.toNanos());
            return rounds;
        }

        /** Also waits until the server is quiet, or it could merge the work of this change with that of the next. */
        private void await(long responses) throws IOException {
            long started = System.nanoTime();
            ResourceUsage usage;
            do {
                usage = ResourceUsage.of(target);
                pauseWithin(started, "not all sidecars were updated");
            } while (!fleet.isReady()
                    || fleet.responses() < responses
                    || usage.cpuMicros() > TICK_MICROS + 2 * idleMicrosPerSecond * QUIET_MILLIS / 1000);
        }

        private static void pauseWithin(long started, String problem) throws IOException {
            if (System.nanoTime() - started > LIMIT.toNanos()) {
                throw new IOException(problem + " after " + LIMIT);
            }
            Pause.ofMillis(QUIET_MILLIS);
        }
    }
}
