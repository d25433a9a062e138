package dev.praetor.build;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.opentest4j.TestAbortedException;

/**
 * Tracks the processes that tests start, and stops those that are left when their test class ends.
 *
 * <p>When a test fails, this prints the end of each process's log, before JUnit deletes the test's directory. That
 * covers the processes that the test or its class started, and those that earlier tests left running. JUnit loads this
 * class as a service in every module, and runs one test at a time in each JVM.
 */
public final class TestProcesses
        implements BeforeEachCallback, AfterEachCallback, AfterAllCallback, InvocationInterceptor {

    /** The logs that were written most recently are printed. */
    private static final int MAX_LOGS = 12;

    private static final int MAX_BYTES_PER_LOG = 6_000;
    private static final Map<Path, Log> LOGS = new ConcurrentHashMap<>();

    private Set<Path> beforeTest = Set.of();

    private record Log(Path file, String title, BooleanSupplier running, Runnable stop) {}

    /** Registers a process that has just started, by its log file. Thread-safe. */
    public static void add(Path file, String title, BooleanSupplier running, Runnable stop) {
        LOGS.put(file, new Log(file, title.replaceAll("\\s+", " "), running, stop));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        beforeTest = Set.copyOf(LOGS.keySet());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> print(context, failure));
        LOGS.values()
                .removeIf(log ->
                        !beforeTest.contains(log.file()) && !log.running().getAsBoolean());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> print(context, failure));
        if (context.getEnclosingTestClasses().isEmpty()) {
            List<Log> left = List.copyOf(LOGS.values());
            LOGS.clear();
            left.forEach(log -> log.stop().run());
        }
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext ignored, ExtensionContext context) throws Throwable {
        try {
            test.proceed();
        } catch (Throwable failure) {
            print(context, failure);
            throw failure;
        }
    }

    private static void print(ExtensionContext context, Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return;
        }
        // The dynamic tests of one factory may work concurrently, each in a directory that has its name.
        List<Log> own = LOGS.values().stream()
                .filter(log -> log.file().toString().contains("/" + context.getDisplayName() + "/"))
                .toList();
        (own.isEmpty() ? LOGS.values() : own)
                .stream()
                        .map(log -> Map.entry(-log.file().toFile().lastModified(), log))
                        .sorted(Map.Entry.comparingByKey())
                        .limit(MAX_LOGS)
                        .map(Map.Entry::getValue)
                        .forEach(log -> System.err.printf(
                                "--- %s failed; log of %.400s%n%s%n",
                                context.getDisplayName(), log.title(), tail(log.file())));
    }

    private static String tail(Path file) {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long length = log.length();
            byte[] end = new byte[(int) Math.min(length, MAX_BYTES_PER_LOG)];
            log.seek(length - end.length);
            log.readFully(end);
            return (end.length < length ? "..." : "") + new String(end, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }
}
