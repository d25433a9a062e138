package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.report.Trend;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.bench.subject.ProcessMetrics;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** One agent's resource use during {@link Churn}. Not thread-safe. */
final class ChurnSamples {

    private static final int LISTED_CLASSES = 8;

    private static final List<Resource> RESOURCES = List.of(
            new Resource("live heap", "MB", 2, Sample::heap),
            new Resource("native memory", "MB", 8, Sample::nativeMemory),
            new Resource("threads", "", 3, Sample::threads),
            new Resource("file descriptors", "", 8, Sample::descriptors),
            new Resource("disk", "MB", 4, Sample::disk));

    private record Resource(String name, String unit, double tolerance, ToDoubleFunction<Sample> value) {}

    /** Sizes are in MB. */
    record Sample(double heap, double nativeMemory, long threads, long descriptors, double disk) {

        String describe() {
            return String.format(
                    Locale.ROOT,
                    "heap %6.1f MB  native %6.1f MB  threads %3d  descriptors %4d  disk %6.1f MB",
                    heap,
                    nativeMemory,
                    threads,
                    descriptors,
                    disk);
        }
    }

    private final DefaultCluster cluster;
    private final int agent;
    private final List<Sample> samples = new ArrayList<>();
    private String firstProfile = "";
    private String lastProfile = "";

    ChurnSamples(DefaultCluster cluster, int agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** Returns the options for a heap that is small enough to fill its caches, and is resident from the start. */
    static String javaOptions(int agent) {
        return "-Xms%1$dm -Xmx%1$dm -XX:+AlwaysPreTouch".formatted(heapMebibytes(agent));
    }

    private static long heapMebibytes(int agent) {
        return agent < DefaultCluster.SERVERS ? 288 : 96;
    }

    static String name(int agent) {
        return (agent < DefaultCluster.SERVERS ? "server-" : "client-") + agent;
    }

    /** Takes a sample and records it. */
    Sample take() throws IOException {
        ProcessMetrics process = new ProcessMetrics(List.of(cluster.pid(agent)));
        // This comes first, because the heap profile needs native memory of its own.
        long nativeBytes = process.anonymousBytes() - (heapMebibytes(agent) << 20);
        String profile = cluster.call(agent, LiveHeap.request());
        double heapBytes = LiveHeap.parse(profile);
        if (Double.isNaN(heapBytes)) {
            throw new IOException("the heap profile of " + name(agent) + " has no total");
        }
        Sample sample = new Sample(
                heapBytes / 1e6,
                nativeBytes / 1e6,
                process.threads(),
                process.fileDescriptors(),
                size(cluster.configuration(agent).toFile()) / 1e6);
        if (samples.isEmpty()) {
            firstProfile = profile;
        }
        lastProfile = profile;
        samples.add(sample);
        return sample;
    }

    /** Unlike {@code Files.walk}, this tolerates files that the agent deletes meanwhile. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(ChurnSamples::size).sum();
    }

    /** Forgets the samples so far. */
    void endWarmUp() {
        samples.clear();
    }

    List<String> largestGrowth() {
        return LiveHeap.largestGrowth(firstProfile, lastProfile, LISTED_CLASSES);
    }

    /** Returns the rise of each resource, and prints those that did not level off. */
    static Outcome judge(String name, List<Sample> samples) {
        List<Measurement> results = new ArrayList<>();
        boolean level = true;
        for (Resource resource : RESOURCES) {
            Trend trend = Trend.of(
                    samples.stream().mapToDouble(resource.value()).boxed().toList(), resource.tolerance());
            String label = Churn.NAME + ": " + name + " " + resource.name();
            results.add(new Measurement(label + ", rise", resource.unit(), trend.floorRise()));
            if (!trend.isLevel()) {
                level = false;
                System.err.printf(
                        Locale.ROOT,
                        "%s did not level off: the floor rose by %.1f and the peak by %.1f %s%n",
                        label,
                        trend.floorRise(),
                        trend.peakRise(),
                        resource.unit());
            }
        }
        return new Outcome(results, level);
    }

    Outcome judge() {
        return judge(name(agent), samples);
    }
}
