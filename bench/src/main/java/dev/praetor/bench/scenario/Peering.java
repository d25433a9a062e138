package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the replication of exported services to a peer, and then of flapping instances: one at a time, and
 * concurrently. CPU time covers both servers.
 *
 * @param services the number of exported services, each with ten instances on their own nodes
 */
record Peering(String name, int services, Load load) implements Scenario {

    private static final int INSTANCES = 10;
    private static final int CONCURRENT_FLAPS = 64;
    private static final double FLAP_BUDGET = 0.1;
    private static final int POLL_MILLIS = 250;
    private static final Pattern TOKEN = Pattern.compile("\"PeeringToken\": ?\"([^\"]+)\"");

    @Override
    public boolean usesPeering() {
        return true;
    }

    @Override
    public List<Measurement> run(Target target) throws IOException {
        Target peer = target.otherCluster().orElse(null);
        if (peer == null) {
            return List.of();
        }
        try (SimpleClient exporter = BoundedRun.connect(target);
                SimpleClient importer = BoundedRun.connect(peer)) {
            return BoundedRun.measure(name, target, BoundedRun.LIMIT, run -> {
                run.phase("registering services");
                for (int service = 0; service < services; service++) {
                    run.checkLimit();
                    CatalogData.register(exporter, service(service), INSTANCES);
                }
                establish(run, exporter, importer);
                run.settle();
                replicate(run, target, exporter, importer);
                run.measureChange("flap", FLAP_BUDGET, load, new Flap(run, exporter, importer, service(0)));
                measureConcurrentFlaps(run, target, peer);
            });
        }
    }

    /** Both requests fail until the mesh CA has issued the server's certificate. */
    static boolean tryEstablish(SimpleClient exporter, SimpleClient importer) throws IOException {
        Matcher token = TOKEN.matcher(exporter.call(Requests.post("/v1/peering/token", "{\"PeerName\": \"importer\"}"))
                .body());
        return token.find()
                && importer.call(Requests.post("/v1/peering/establish", """
                    {"PeerName": "exporter", "PeeringToken": "%s"}\
                    """.formatted(token.group(1))))
                                .status()
                        == 200;
    }

    static void exportAll(SimpleClient exporter) throws IOException {
        exporter.mustCall(Requests.put("/v1/config", """
            {"Kind": "exported-services", "Name": "default",
             "Services": [{"Name": "*", "Consumers": [{"Peer": "importer"}]}]}\
            """));
    }

    private static void establish(BoundedRun run, SimpleClient exporter, SimpleClient importer) throws IOException {
        run.phase("establishing the peering");
        run.await(POLL_MILLIS, () -> tryEstablish(exporter, importer));
        run.await(
                POLL_MILLIS,
                () -> importer.mustCall(Requests.get("/v1/peering/exporter"))
                        .body()
                        .contains("\"ACTIVE\""));
    }

    /** Polls one service at a time, so that the reads that verify the others are mostly outside the measurement. */
    private void replicate(BoundedRun run, Target target, SimpleClient exporter, SimpleClient importer)
            throws IOException {
        run.phase("replicating");
        ResourceUsage usage = ResourceUsage.of(target);
        exportAll(exporter);
        double micros = Double.NaN;
        for (int service = 0; service < services; service++) {
            byte[] read = Requests.get(path(service(service)));
            if (service == 0 || instances(importer.mustCall(read)) != INSTANCES) {
                run.await(POLL_MILLIS, () -> instances(importer.mustCall(read)) == INSTANCES);
                run.settle();
                micros = usage.cpuMicros();
            }
        }
        run.add("replication, CPU of both servers", "ms", micros / 1000, 0.3);
        run.settle();
    }

    /** Each client flaps its own service and waits for the result, so no server can merge two flaps. */
    private void measureConcurrentFlaps(BoundedRun run, Target exporter, Target importer) throws IOException {
        List<SimpleClient> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Flap> flaps = new ArrayList<>();
            for (int service = 1; service <= Math.min(CONCURRENT_FLAPS, services - 1); service++) {
                SimpleClient writer = BoundedRun.connect(exporter);
                clients.add(writer);
                SimpleClient reader = BoundedRun.connect(importer);
                clients.add(reader);
                flaps.add(new Flap(run, writer, reader, service(service)));
            }
            String label = "flap among " + flaps.size() + " concurrent ones";
            double round = run.warmCpuMicros(label, load, number -> applyAll(threads, flaps, number));
            run.add(label + ", CPU", "us", round / flaps.size(), FLAP_BUDGET);
        } finally {
            for (SimpleClient client : clients) {
                client.close();
            }
        }
    }

    private static void applyAll(ExecutorService threads, List<Flap> flaps, int number) throws IOException {
        List<Future<?>> results = new ArrayList<>();
        for (Flap flap : flaps) {
            results.add(threads.submit(() -> {
                flap.apply(number);
                return flap;
            }));
        }
        try {
            for (Future<?> result : results) {
                result.get();
            }
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while flapping");
        }
    }

    /** Toggles one check, and waits for the result with one blocking query. */
    private static final class Flap implements BoundedRun.Change {
        private final BoundedRun run;
        private final SimpleClient writer;
        private final SimpleClient reader;
        private final String service;
        private long index;
        private boolean critical;

        Flap(BoundedRun run, SimpleClient writer, SimpleClient reader, String service) {
            this.run = run;
            this.writer = writer;
            this.reader = reader;
            this.service = service;
        }

        @Override
        public void apply(int number) throws IOException {
            critical = !critical;
            writer.mustCall(CatalogData.registration(service, 0, critical ? "critical" : "passing"));
            SimpleClient.Result result;
            do {
                run.checkLimit();
                result = reader.mustCall(Requests.get(path(service) + "&wait=1s&index=" + index));
                index = result.index();
            } while (instances(result) != (critical ? INSTANCES - 1 : INSTANCES));
        }
    }

    /** Counts instances with a check, because Consul imports an instance before its check. */
    private static int instances(SimpleClient.Result health) {
        return health.body().split("\"CheckID\"", -1).length - 1;
    }

    private static String path(String service) {
        return "/v1/health/service/" + service + "?passing&peer=exporter";
    }

    private static String service(int number) {
        return "s" + number;
    }
}
