package dev.praetor.model.report;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Lists reports. An empty field selects all.
 *
 * @param prefix selects the reports whose prefix starts with it or is a prefix of it
 * @param isKey whether {@code prefix} is one key, which the reports on longer prefixes do not cover
 * @param redacted whether to include hidden reports on keys that the caller may write, without their names
 * @param onlyRejected whether to list only the reports of a rejection
 * @param unreported whether to add a row for each other instance of the listed services
 */
@GoStruct("ReportListRequest")
public record ReportListRequest(
        String datacenter,
        String prefix,
        boolean isKey,
        String node,
        @Key("ServiceID") String serviceId,
        boolean redacted,
        boolean onlyRejected,
        boolean unreported,
        @Inline QueryOptions options)
        implements AddressedRead {}
