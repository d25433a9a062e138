package dev.praetor.agent.profile;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Thread profiles, the equivalent of Go's goroutine profiles. Stateless. */
final class ThreadProfile {

    private ThreadProfile() {}

    /** Returns the stacks of all platform threads, with identical stacks merged. */
    static Profile stacks() {
        Profile profile = new Profile(ProfileKind.counting("goroutine"));
        for (StackTraceElement[] trace : Thread.getAllStackTraces().values()) {
            List<Frame> stack = new ArrayList<>();
            for (StackTraceElement element : trace) {
                stack.add(Frame.of(element));
            }
            if (!stack.isEmpty()) {
                profile.add(stack, 1);
            }
        }
        return profile;
    }

    /** Returns one sample per thread name, ignoring digits. */
    static Profile creations() {
        Profile profile = new Profile(ProfileKind.counting("threadcreate"));
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            profile.add(List.of(new Frame(thread.getName().replaceAll("[0-9]+", "N"), "", 0)), 1);
        }
        return profile;
    }

    /** Formats a profile as text, most frequent stacks first. */
    static String text(String name, Profile profile) {
        long total = profile.samples().values().stream()
                .mapToLong(values -> values[0])
                .sum();
        StringBuilder out = new StringBuilder(name + " profile: total " + total + "\n");
        profile.samples().entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<List<Frame>, long[]> each) -> -each.getValue()[0]))
                .forEach(each -> {
                    out.append(each.getValue()[0]).append(" @\n");
                    for (Frame frame : each.getKey()) {
                        out.append("#\t").append(frame.function());
                        out.append('\t')
                                .append(frame.file())
                                .append(':')
                                .append(frame.line())
                                .append('\n');
                    }
                    out.append('\n');
                });
        return out.toString();
    }

    /** Returns a thread dump in the JVM's format, including the virtual threads of executors. */
    static String dump() throws IOException {
        Path directory = Files.createTempDirectory("threads");
        Path file = directory.resolve("dump.txt");
        try {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            return Files.readString(file);
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(directory);
        }
    }
}
