package dev.praetor.agent.config.key;

import static java.time.Duration.ofHours;

import java.time.Duration;
import java.util.Map;

/** Settings for the audit log. */
public final class AuditKeys {

    static final KeyGroup KEYS = new KeyGroup("Audit log", Scope.LOCAL);

    public static final Key<Boolean> ENABLED = KEYS.flag("audit.enabled", false)
            .scope(Scope.AGREE)
            .doc("Writes the [audit log](../operate/security/audit-log.md).");
    public static final Key<Boolean> INCLUDE_READS =
            KEYS.flag("audit.include_reads", true).scope(Scope.AGREE).doc("Also records read requests.");
    public static final Key<Map<String, Object>> SINKS =
            KEYS.object("audit.sink", Kind.OBJECT_MAP).doc("Destinations, by name.");
    public static final Key<String> PATH = KEYS.text("audit.sink[].path", "").doc("File to write to. Required.");
    public static final Key<String> MODE =
            KEYS.text("audit.sink[].mode", "0600").doc("Octal permissions of the file.");
    public static final Key<Duration> ROTATE_DURATION = KEYS.duration("audit.sink[].rotate_duration", ofHours(24))
            .nonPositive(NonPositive.ONLY_ZERO)
            .doc("Age at which the file is rotated. 0 means no limit.");
    public static final Key<Long> ROTATE_BYTES =
            KEYS.number("audit.sink[].rotate_bytes", 0).doc("Size at which the file is rotated. 0 means no limit.");
    public static final Key<Long> ROTATE_MAX_FILES = KEYS.number("audit.sink[].rotate_max_files", 0)
            .doc("Files to keep, including the current one. 0 keeps all.");
    public static final Key<String> TYPE =
            KEYS.text("audit.sink[].type", "file").doc("Must be `file`.");
    public static final Key<String> FORMAT =
            KEYS.text("audit.sink[].format", "json").doc("Must be `json`.");
    public static final Key<String> DELIVERY_GUARANTEE =
            KEYS.text("audit.sink[].delivery_guarantee", "best-effort").doc("Must be `best-effort`.");

    private AuditKeys() {}
}
