package dev.praetor.base.process;

import java.util.List;
import java.util.Map;

/** Removes the variables that are meant only for this process from a child's environment. Stateless. */
final class ChildEnvironment {

    /**
     * The variables through which a service manager talks to its service. With them, a script could report the unit's
     * state, or take its log for the journal. Those that name the unit's directories and credentials stay, because an
     * operator may have set them up for a script.
     */
    private static final List<String> SERVICE_MANAGER = List.of(
            "NOTIFY_SOCKET",
            "PRAETOR_RELOAD_FILE",
            "LISTEN_FDS",
            "LISTEN_FDNAMES",
            "LISTEN_PID",
            "LISTEN_PIDFDID",
            "FDSTORE",
            "WATCHDOG_PID",
            "WATCHDOG_USEC",
            "MEMORY_PRESSURE_WATCH",
            "MEMORY_PRESSURE_WRITE",
            "JOURNAL_STREAM",
            "INVOCATION_ID",
            "MANAGERPID",
            "SYSTEMD_EXEC_PID");

    private static final List<String> LOCALE = List.of("LC_ALL", "LC_CTYPE");

    private ChildEnvironment() {}

    static void removeServiceManager(Map<String, String> environment) {
        SERVICE_MANAGER.forEach(environment::remove);
    }

    /**
     * Undoes the launcher's choice of a UTF-8 locale for the JVM. For each variable that it changes, the launcher passes
     * a property with the caller's value, which is empty if there was none.
     */
    static void restoreLocale(Map<String, String> environment) {
        for (String name : LOCALE) {
            String original = System.getProperty("praetor.caller." + name);
            if (original != null) {
                environment.compute(name, (_, _) -> original.isEmpty() ? null : original);
            }
        }
    }
}
