package dev.praetor.build;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The reachable objects of this JVM, for tests that bound the memory of something. Unlike the used heap after a
 * collection, it does not depend on the collector.
 *
 * @param bytesByClass the total size of each class's instances, in bytes
 */
public record LiveHeap(Map<String, Long> bytesByClass) {

    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");

    /** Code whose memory is measured. */
    public interface Action {
        void run() throws Exception;
    }

    /** Returns the memory that an action leaves reachable, divided by the number of items that it creates. */
    public static LiveHeap growthPerItem(int items, Action action) throws Exception {
        LiveHeap before = baseline();
        action.run();
        return measure().growthPerItem(before, items);
    }

    /** The baseline is reachable during the final measurement, so it must count an object like itself. */
    private static LiveHeap baseline() {
        LiveHeap ballast = measure();
        try {
            return measure();
        } finally {
            Reference.reachabilityFence(ballast);
        }
    }

    private static LiveHeap measure() {
        Map<String, Long> bytes = new HashMap<>();
        Matcher row = ROW.matcher(histogram());
        while (row.find()) {
            // Collectors fill the gaps that they do not compact with dummy objects.
            if (!row.group(2).contains("jdk.internal.vm.Filler")) {
                bytes.merge(row.group(2), Long.parseLong(row.group(1)), Long::sum);
            }
        }
        return new LiveHeap(bytes);
    }

    private static String histogram() {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {null},
                            new String[] {String[].class.getName()});
        } catch (JMException e) {
            throw new IllegalStateException("this JVM has no class histogram", e);
        }
    }

    private LiveHeap growthPerItem(LiveHeap earlier, int items) {
        Map<String, Long> growth = new HashMap<>(bytesByClass);
        earlier.bytesByClass.forEach((name, bytes) -> growth.merge(name, -bytes, Long::sum));
        growth.replaceAll((name, bytes) -> Math.round((double) bytes / items));
        return new LiveHeap(growth);
    }

    /** Returns the total size in bytes. */
    public long bytes() {
        return bytesByClass.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Lists the largest classes. */
    @Override
    public String toString() {
        return bytesByClass.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(30)
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining("\n", bytes() + " bytes:\n", ""));
    }
}
