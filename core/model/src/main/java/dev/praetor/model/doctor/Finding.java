package dev.praetor.model.doctor;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check of {@code doctor}.
 *
 * @param level {@code ok}, {@code warn} or {@code fail}
 * @param fix a command or setting; empty if the level is {@code ok}
 * @param problems the {@link Problem#code codes} of what {@code doctor} found; null if the level is {@code ok}, and for
 *     {@code migrate check}
 */
@GoStruct("Finding")
public record Finding(
        @Key("ID") String id,
        String level,
        String message,
        String fix,
        @OmitEmpty @Nullable List<String> problems) {
    /** The IDs of all checks, in the order in which the report lists those that pass. */
    public static final List<String> IDS = List.of(
            "leader",
            "quorum",
            "versions",
            "upgrade",
            "settings",
            "clock",
            "disk",
            "store",
            "entries",
            "keys",
            "app-config",
            "history",
            "replicas",
            "gc",
            "runtime",
            "certificates",
            "tls",
            "gossip",
            "acl",
            "policies",
            "defaults",
            "intentions",
            "exports",
            "membership",
            "grpc",
            "registrations",
            "proxies",
            "dns",
            "federation",
            "peering",
            "migration",
            "backup");

    private static final List<String> LEVELS = List.of("ok", "warn", "fail");

    public Finding(String id, String level, String message, String fix) {
        this(id, level, message, fix, null);
    }

    /** Returns the problems that this release knows. */
    public List<Problem> knownProblems() {
        return problems == null
                ? List.of()
                : Stream.of(Problem.values())
                        .filter(problem -> problems.contains(problem.code()))
                        .toList();
    }

    /** Returns whether something has failed. A problem that this release does not know counts as a failure. */
    public boolean isFault() {
        long advisory = knownProblems().stream().filter(Problem::isAdvisory).count();
        return severity(level) > 1 || (severity(level) == 1 && problems != null && problems.size() > advisory);
    }

    public static Finding ok(String id, String message) {
        return new Finding(id, "ok", message, "");
    }

    public static Finding warn(String id, String message, String fix) {
        return new Finding(id, "warn", message, fix);
    }

    public static Finding fail(String id, String message, String fix) {
        return new Finding(id, "fail", message, fix);
    }

    /** Returns 0 for {@code ok}, 1 for {@code warn}, and 2 for {@code fail} or an unknown level. */
    public static int severity(String level) {
        return LEVELS.contains(level) ? LEVELS.indexOf(level) : 2;
    }
}
