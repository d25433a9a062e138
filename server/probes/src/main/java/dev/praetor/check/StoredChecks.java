package dev.praetor.check;

import dev.praetor.base.go.GoDuration;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Encodes the definitions of checks that servers run. Snapshots store this JSON, which omits unset fields. Pure. */
public final class StoredChecks {

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Map<String, @Nullable Object> UNSET = fields(CheckTypeCodec.ZERO);

    private StoredChecks() {}

    /** Returns why servers cannot run a check, or null if they can. */
    public static @Nullable String violation(CheckType type) {
        Probe probe = type.probe();
        if (!probe.dockerContainerId().isEmpty()) {
            return "A Docker check (DockerContainerID) needs a local agent";
        }
        if (probe.hasScript()) {
            return "A script check (Args) needs a local agent";
        }
        if (CheckKind.isAlias(probe)) {
            return "An alias check (AliasService, AliasNode) needs a local agent";
        }
        return probe.osService().isEmpty() ? null : "An OSService check needs a local agent";
    }

    /**
     * Returns whether a check that stays critical deregisters its instance. A negative {@code
     * DeregisterCriticalServiceAfter} turns that off. A check with a {@code Role} has no default lease, because a healthy
     * replica fails a check for {@code primary} until it is promoted.
     */
    public static boolean hasLease(Probe probe) {
        Duration timeout = probe.deregisterCriticalServiceAfter();
        return timeout.isPositive() || (timeout.isZero() && probe.role().isEmpty());
    }

    /** Leaves out the fields that the catalog row holds, and raises an interval under 1s. */
    public static String encode(CheckType type) {
        Probe probe = type.probe();
        Map<String, @Nullable Object> fields =
                fields(new CheckType("", "", "", "", type.disableRedirects(), "", probe));
        fields.entrySet().removeIf(field -> Objects.equals(field.getValue(), UNSET.get(field.getKey())));
        // Free-form numbers are doubles, which cannot hold every duration.
        fields.replace(
                "Interval",
                GoDuration.format(
                        probe.interval().isPositive() && probe.interval().compareTo(MIN_INTERVAL) < 0
                                ? MIN_INTERVAL
                                : probe.interval()));
        fields.replace("Timeout", GoDuration.format(probe.timeout()));
        fields.replace("TTL", GoDuration.format(probe.ttl()));
        fields.replace("DeregisterCriticalServiceAfter", GoDuration.format(probe.deregisterCriticalServiceAfter()));
        return new String(JsonWriter.encode(out -> out.any(fields)), StandardCharsets.UTF_8);
    }

    /** Returns null unless this is a valid definition that servers can run. */
    public static @Nullable CheckType decode(String json) {
        try {
            CheckType type = decodeValid(json);
            return violation(type) == null && CheckRules.violation(type) == null ? type : null;
        } catch (JsonException malformed) {
            return null;
        }
    }

    /** Decodes a definition that {@link #decode} has accepted before, without validating it again. */
    public static CheckType decodeValid(String json) {
        return JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), CheckTypeCodec.INSTANCE, JsonMode.LENIENT);
    }

    private static Map<String, @Nullable Object> fields(CheckType type) {
        return new TreeMap<>(JsonReader.decode(
                JsonWriter.encode(type, CheckTypeCodec.INSTANCE), Codecs.map(Codecs.ANY), JsonMode.LENIENT));
    }
}
