package dev.praetor.server.recovery;

import dev.praetor.base.pki.ExpiryThresholds;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.server.endpoint.EntryReadRules;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.StateReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The expiry of the {@code inline-certificate} entries, for {@code doctor} and the metric. Pure. */
public final class GatewayCertificates {
    private static final int MAX_NAMED = 5;

    private GatewayCertificates() {}

    /** Returns the earliest expiry in each entry's chain, by entry name. */
    public static Map<String, Instant> expiries(StateReader state) {
        Map<String, Instant> expiries = new TreeMap<>();
        for (ConfigEntry entry : FindEntries.ofKind(state, InlineCertificateConfigEntry.KIND)) {
            if (entry instanceof InlineCertificateConfigEntry inline) {
                CaCertificates.certificates(inline.certificate().getBytes(StandardCharsets.UTF_8)).stream()
                        .map(each -> each.getNotAfter().toInstant())
                        .min(Comparator.naturalOrder())
                        .ifPresent(expiry -> expiries.put(entry.name(), expiry));
            }
        }
        return expiries;
    }

    /** Reports the first entries to expire, among those that the caller may read. */
    static Optional<Observation> check(StateReader state, Authorizer caller, ExpiryThresholds thresholds, Instant now) {
        String expiring = expiries(state).entrySet().stream()
                .filter(each -> thresholds.level(each.getValue(), now) != null
                        && EntryReadRules.mayRead(caller, EntryKind.INLINE_CERTIFICATE, each.getKey()))
                .sorted(Map.Entry.comparingByValue())
                .limit(MAX_NAMED)
                .map(each -> each.getKey() + " at " + each.getValue())
                .collect(Collectors.joining(", "));
        return expiring.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.GATEWAY_CERTIFICATE_EXPIRING.observed(
                        "These inline-certificate entries have expired or expire soon: " + expiring));
    }
}
