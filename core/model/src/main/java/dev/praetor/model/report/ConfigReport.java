package dev.praetor.model.report;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a service instance did with one version of a KV prefix.
 *
 * @param node the instance's node; in an HTTP request, empty for an instance of the agent that receives it
 * @param index the index of the read that returned the keys
 * @param reason user text
 * @param candidate the {@link Candidate#HEADER} of that read; empty if the instance cannot be a canary
 * @param checkDelay the {@link InstanceChecks#delay}, which the catalog cannot tell. The agent or leader that runs the
 *     checks adds it; null if neither did
 */
@GoStruct("ConfigReport")
public record ConfigReport(
        String node,
        @Key("ServiceID") String serviceId,
        String prefix,
        @Unsigned long index,
        String status,
        String reason,
        @Addition(json = true) @OmitEmpty String candidate,
        @Addition @Nullable Duration checkDelay) {

    public static final String PATH = "/v1/praetor/config-reports";

    public static final String APPLIED = "applied";
    public static final String REJECTED = "rejected";
    public static final String RESTART_NEEDED = "restart-needed";

    /** The reason of a {@link #RESTART_NEEDED} report whose files are checked and in place for a stopped program. */
    public static final String NOT_RUNNING = "the program is not running";

    /** Starts the reason of an {@link #APPLIED} report that lists the candidate's keys that the instance ignores. */
    public static final String NOT_READ = "not read: ";

    /** Reports are limited by number instead of total size, so that a rejection always fits where its prefix did. */
    public static final int MAX_PER_INSTANCE = 32;

    public static final int MAX_PREFIX_BYTES = 512;
    public static final int MAX_REASON_BYTES = 512;

    private static final Set<String> STATUSES = Set.of(APPLIED, REJECTED, RESTART_NEEDED);

    public ConfigReport(
            String node, String serviceId, String prefix, @Unsigned long index, String status, String reason) {
        this(node, serviceId, prefix, index, status, reason, "");
    }

    public ConfigReport(
            String node,
            String serviceId,
            String prefix,
            @Unsigned long index,
            String status,
            String reason,
            String candidate) {
        this(node, serviceId, prefix, index, status, reason, candidate, null);
    }

    /** Returns why this report is invalid, or null. */
    public @Nullable String violation() {
        String violation = subjectViolation();
        if (violation != null) {
            return violation;
        }
        if (!STATUSES.contains(status)) {
            return "Invalid Status " + GoQuote.quote(Excerpt.of(status)) + ": use applied, rejected or restart-needed";
        }
        if (isOnCandidate() && !Candidate.isId(candidate)) {
            return "Invalid Candidate " + GoQuote.quote(Excerpt.of(candidate)) + ": pass the " + Candidate.HEADER
                    + " header of the response that had the keys";
        }
        return index == 0 ? "Missing Index: pass the X-Consul-Index header of the response that had the keys" : null;
    }

    /** Like {@link #violation}, for only the fields that identify a report. */
    public @Nullable String subjectViolation() {
        if (serviceId.isEmpty()) {
            return "Missing service ID";
        }
        if (prefix.startsWith("/")) {
            return "Invalid Prefix " + GoQuote.quote(Excerpt.of(prefix)) + ": remove the leading slash";
        }
        int bytes = prefix.getBytes(StandardCharsets.UTF_8).length;
        return bytes > MAX_PREFIX_BYTES ? "Prefix has " + bytes + " bytes, but the limit is " + MAX_PREFIX_BYTES : null;
    }

    /**
     * Returns this report with a reason of one printable line within the limit. A long reason is no error, because the
     * rejection that it explains must not be lost.
     */
    public ConfigReport withShortReason() {
        StringBuilder line = new StringBuilder();
        int bytes = 0;
        for (int at = 0; at < reason.length(); at = reason.offsetByCodePoints(at, 1)) {
            int character = reason.codePointAt(at);
            String printable = GoQuote.isPrintable(character) ? Character.toString(character) : " ";
            bytes += printable.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_REASON_BYTES) {
                break;
            }
            line.append(printable);
        }
        return new ConfigReport(
                node, serviceId, prefix, index, status, line.toString().strip(), candidate, checkDelay);
    }

    public ConfigReport onNode(String other) {
        return new ConfigReport(other, serviceId, prefix, index, status, reason, candidate, checkDelay);
    }

    public ConfigReport withCandidate(String other) {
        return new ConfigReport(node, serviceId, prefix, index, status, reason, other, checkDelay);
    }

    public ConfigReport withCheckDelay(@Nullable Duration other) {
        return new ConfigReport(node, serviceId, prefix, index, status, reason, candidate, other);
    }

    /** Returns whether this report is about a candidate, and so says nothing about the stored version. */
    public boolean isOnCandidate() {
        return !candidate.isEmpty() && !candidate.equals(Candidate.NONE);
    }

    public boolean rejectsStoredVersion() {
        return status.equals(REJECTED) && !isOnCandidate();
    }
}
