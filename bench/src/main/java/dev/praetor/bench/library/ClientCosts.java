package dev.praetor.bench.library;

import com.sun.management.ThreadMXBean;
import dev.praetor.bench.report.Measurement;
import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import dev.praetor.testing.PraetorServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the Java client's overhead: time and allocation per pick, threads and heap per watch, and jar size. */
final class ClientCosts {

    private static final int THREADS = 8;
    private static final int INSTANCES = 3;
    private static final int WARM_UP_PICKS = 5_000_000;
    private static final int PICKS = 20_000_000;
    private static final int WATCHES = 1_000;
    private static final int MAX_TXN_OPS = 128;

    private ClientCosts() {}

    static Measurement jarSize() throws IOException {
        try {
            Path jar = Path.of(PraetorClient.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return new Measurement("client: jar size", "KB", Files.size(jar) / 1e3, 250);
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static List<Measurement> picks() throws InterruptedException {
        List<Measurement> results = new ArrayList<>();
        try (PraetorServer server = PraetorServer.create()) {
            for (int instance = 0; instance < INSTANCES; instance++) {
                server.register("orders", 8080 + instance, Duration.ofHours(1));
            }
            for (Balancing strategy : Balancing.values()) {
                Balancer balancer = server.client().services().balancer("orders", strategy);
                pick(balancer, WARM_UP_PICKS, new AtomicLong());
                AtomicLong allocated = new AtomicLong();
                long started = System.nanoTime();
                pick(balancer, PICKS, allocated);
                double seconds = (System.nanoTime() - started) / 1e9;
                String name = "client: " + strategy + ", " + THREADS + " threads, ";
                results.add(new Measurement(name + "picks per second", "M", PICKS / seconds / 1e6));
                results.add(new Measurement(name + "allocated per pick", "B", allocated.get() / (double) PICKS));
            }
        }
        return results;
    }

    private static void pick(Balancer balancer, int picks, AtomicLong allocated) throws InterruptedException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Thread> all = new ArrayList<>();
        for (int number = 0; number < THREADS; number++) {
            all.add(Thread.ofPlatform().start(() -> {
                long before = threads.getCurrentThreadAllocatedBytes();
                for (int picked = 0; picked < picks / THREADS; picked++) {
                    balancer.pick().close();
                }
                allocated.addAndGet(threads.getCurrentThreadAllocatedBytes() - before);
            }));
        }
        for (Thread thread : all) {
            thread.join();
        }
    }

    /** Measures watches that each follow a different key. */
    static List<Measurement> watches() throws InterruptedException {
        try (PraetorServer server =
                PraetorServer.create().withConfiguration("limits { http_max_conns_per_client = 2000 }")) {
            PraetorClient client = server.client();
            client.keys().put("k/0", "first");
            int threads = threads();
            long heap = usedHeap();
            List<Watch<Optional<String>>> watches = new ArrayList<>();
            CountDownLatch initialized = new CountDownLatch(WATCHES);
            CountDownLatch changed = new CountDownLatch(WATCHES);
            for (int number = 0; number < WATCHES; number++) {
                Watch<Optional<String>> watch = client.keys().watch("k/" + number);
                watches.add(watch);
                watch.onChange(value -> {
                    initialized.countDown();
                    if (value.orElse("").equals("changed")) {
                        changed.countDown();
                    }
                });
            }
            initialized.await();
            int started = threads() - threads;
            double heapGrowth = usedHeap() - heap;
            // Split the writes into batches of the maximum transaction size.
            List<Map<String, String>> writes = new ArrayList<>();
            for (int number = 0; number < WATCHES; number++) {
                if (number % MAX_TXN_OPS == 0) {
                    writes.add(new HashMap<>());
                }
                writes.getLast().put("k/" + number, "changed");
            }
            long startedAt = System.nanoTime();
            writes.forEach(client.keys()::putAll);
            changed.await();
            double notifyMillis = (System.nanoTime() - startedAt) / 1e6;
            watches.forEach(Watch::close);
            return List.of(
                    new Measurement("client: threads for " + WATCHES + " watches", "", started),
                    new Measurement("client and test server: heap per watch", "KB", heapGrowth / WATCHES / 1e3),
                    new Measurement("client: time to notify " + WATCHES + " watches", "ms", notifyMillis));
        }
    }

    private static int threads() {
        return ManagementFactory.getThreadMXBean().getThreadCount();
    }

    private static long usedHeap() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
