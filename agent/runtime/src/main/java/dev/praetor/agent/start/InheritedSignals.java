package dev.praetor.agent.start;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects signals that the parent process set to ignored, as the launcher does with SIGHUP. The JVM installs no
 * handler for such a signal without {@link #allowHandler}. Detection works only on Linux. Stateless.
 */
final class InheritedSignals {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String MASK = "SigIgn:";

    /** The number of SIGHUP. */
    static final int HANGUP = 1;

    private InheritedSignals() {}

    /** Whether this process ignores a signal. */
    static boolean isIgnored(int signal) {
        try {
            return isIgnored(Files.readString(STATUS), signal);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns whether a process ignores a signal.
     *
     * @param status the content of {@code /proc/…/status}, whose hexadecimal mask has signal 1 as its lowest bit
     */
    static boolean isIgnored(String status, int signal) {
        return status.lines()
                .filter(line -> line.startsWith(MASK))
                .map(line -> line.substring(MASK.length()).strip())
                .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) >>> (signal - 1) & 1) == 1);
    }

    /**
     * Lets the JVM handle an ignored signal, by giving the signal a harmless handler. The default action would have the
     * same effect, but a signal could then terminate the process before the JVM's handler is installed. Takes about 50 ms.
     */
    @SuppressWarnings("restricted") // the JDK has no other way to call signal(2)
    static void allowHandler(int signal) {
        Linker linker = Linker.nativeLinker();
        try {
            MemorySegment harmless = linker.defaultLookup().findOrThrow("getpid");
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("signal"),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                    .invokeExact(signal, harmless);
        } catch (Throwable failure) {
            LOG.warn("failed to handle a signal that was ignored at startup", failure);
        }
    }
}
