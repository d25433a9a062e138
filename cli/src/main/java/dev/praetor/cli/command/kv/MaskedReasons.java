package dev.praetor.cli.command.kv;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Codecs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Returns the reasons of reports without the values that their instances had read. Not thread-safe. */
final class MaskedReasons {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The keys that an instance had read.
     *
     * @param at an index in the history, or empty for the current keys
     * @param candidate another job's candidate, or empty
     */
    private record Version(String prefix, String at, String candidate) {}

    private final ConsulClient client;
    private final Function<String, Target> target;
    private final List<KeyChange> changes;
    private final String ownCandidate;
    private final Map<Version, Optional<ValueMask>> masks = new HashMap<>();

    /**
     * @param target returns the request for a path
     * @param changes their old and new values are masked too
     * @param ownCandidate the ID of the candidate that has these changes, or empty
     */
    MaskedReasons(ConsulClient client, Function<String, Target> target, List<KeyChange> changes, String ownCandidate) {
        this.ownCandidate = ownCandidate;
        this.client = client;
        this.target = target;
        this.changes = changes;
    }

    /** Leaves only the {@link FixedReasons} if the values cannot be read. */
    String of(InstanceReport report) {
        String fixed = ValueMask.maskAll(report.reason());
        if (fixed.equals(report.reason())) {
            return fixed;
        }
        String foreign = report.isOnCandidate() && !report.candidate().equals(ownCandidate) ? report.candidate() : "";
        if (!foreign.isEmpty() && report.pending()) {
            // The history has no candidates.
            return fixed;
        }
        Version version =
                new Version(report.prefix(), report.pending() ? Long.toUnsignedString(report.index()) : "", foreign);
        return masks.computeIfAbsent(version, _ -> OptionalRequest.send(READ_TIMEOUT, () -> read(version, report)))
                .map(mask -> mask.apply(report.reason(), report.prefix()))
                .orElse(fixed);
    }

    private Optional<ValueMask> read(Version version, InstanceReport report) throws ClientException {
        StoredKeys stored = StoredKeys.read(
                client, version.prefix(), key -> target.apply("/v1/kv/" + key).withIfSet("at", version.at()));
        if (stored.isIncomplete()) {
            return Optional.empty();
        }
        ValueMask mask = new ValueMask();
        stored.entries().values().forEach(entry -> mask.add(entry.key().utf8(), StoredKeys.valueOf(entry)));
        if (!version.candidate().isEmpty()) {
            AgentResponse response = client.get(target.apply("/v1/kv/" + version.prefix())
                    .with("recurse", "")
                    .with("node", report.node())
                    .with("service-id", report.serviceId()));
            if (response.isFilteredByAcls()
                    || !version.candidate().equals(response.headers().get(Candidate.HEADER.toLowerCase(Locale.ROOT)))) {
                return Optional.empty();
            }
            response.decode(Codecs.list(DirEntryCodec.INSTANCE))
                    .forEach(entry -> mask.add(entry.key().utf8(), StoredKeys.valueOf(entry)));
        }
        for (KeyChange change : changes) {
            mask.add(change.key(), change.oldValue());
            mask.add(change.key(), change.newValue());
        }
        return Optional.of(mask);
    }
}
