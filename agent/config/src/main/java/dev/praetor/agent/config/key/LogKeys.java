package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;

import java.time.Duration;

/** Settings for the agent's log. */
public final class LogKeys {

    static final KeyGroup KEYS = new KeyGroup("Logging", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> LEVEL = RELOADABLE
            .text("log_level", "INFO", "Logging.LogLevel")
            .inDev("DEBUG")
            .doc("`trace`, `debug`, `info`, `warn` or `err`.");
    public static final Key<Boolean> JSON =
            KEYS.flag("log_json", false, "Logging.LogJSON").doc("Writes each log entry as a JSON object.");
    public static final Key<String> FILE = KEYS.text("log_file", "", "Logging.LogFilePath")
            .doc("Additional log file, or a directory with a trailing slash.");
    public static final Key<Long> ROTATE_BYTES = KEYS.number("log_rotate_bytes", 0, "Logging.LogRotateBytes")
            .doc("Size at which the log file is rotated. 0 means no limit.");
    public static final Key<Duration> ROTATE_DURATION = KEYS.duration(
                    "log_rotate_duration", ZERO, "Logging.LogRotateDuration")
            .nonPositive(NonPositive.ZERO)
            .doc("Age at which the log file is rotated. 0 means 24h.");
    public static final Key<Integer> ROTATE_MAX_FILES = KEYS.integer(
                    "log_rotate_max_files", 0, "Logging.LogRotateMaxFiles")
            .doc("Rotated files to keep. 0 keeps all, and -1 keeps none.");
    public static final Key<Boolean> ENABLE_SYSLOG =
            KEYS.flag("enable_syslog", false, "Logging.EnableSyslog").doc("Also sends the log to syslog.");
    public static final Key<String> SYSLOG_FACILITY =
            KEYS.text("syslog_facility", "LOCAL0", "Logging.SyslogFacility").doc("Facility of the syslog messages.");

    private LogKeys() {}
}
