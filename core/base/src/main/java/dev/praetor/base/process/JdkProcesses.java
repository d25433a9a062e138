package dev.praetor.base.process;

import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Chooses how the JDK creates processes. The choice applies to the whole JVM, including libraries, and the JDK reads it
 * only once, so only the binary's entry point makes it. A server embedded in a test leaves it alone.
 *
 * <p>The JDK has three mechanisms, and only the last suits an agent:
 *
 * <ul>
 *   <li>{@code POSIX_SPAWN}, the default, runs the runtime's {@code lib/jspawnhelper} for every child. The helper rejects
 *       a JVM of another version, so after a package upgrade, all script checks fail until the agent restarts.
 *   <li>{@code FORK} copies the page tables. With a heap of 1.5 GiB, each child costs about 100 ms of CPU time, and stalls
 *       requests meanwhile.
 *   <li>{@code VFORK} needs no helper and copies nothing. It was the default on Linux from Java 7 to 12. Java 25
 *       deprecates it, because the child shares the JVM's memory for the moment before it runs the program.
 * </ul>
 *
 * <p>Other systems lack {@code VFORK}, and a later Java release will remove it, so they keep the default. Moving to such a
 * release means calling {@code posix_spawn} directly; {@code ReplacedFilesTest} fails until then.
 */
public final class JdkProcesses {

    private static final String MECHANISM = "jdk.lang.Process.launchMechanism";
    private static final int TESTED_JAVA = 25;

    private JdkProcesses() {}

    /**
     * Call it before other threads start, and before the first {@link System#getenv}, which makes the JDK choose. The
     * operator's system property takes precedence.
     */
    public static void configure() {
        if (System.getProperty(MECHANISM) != null
                || !"Linux".equals(System.getProperty("os.name"))
                || Runtime.version().feature() != TESTED_JAVA) {
            return;
        }
        System.setProperty(MECHANISM, "VFORK");
        // This class reads the property when it is initialized, and prints a warning that users could not act on.
        PrintStream errors = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        try {
            Class.forName("java.lang.ProcessImpl");
        } catch (ClassNotFoundException otherImplementation) {
            System.clearProperty(MECHANISM);
        } finally {
            System.setErr(errors);
        }
    }
}
