package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Rules for {@code service-splitter}. */
final class SplitterRules {

    private static final int HUNDREDTHS = 100;

    private SplitterRules() {}

    static ServiceSplitterConfigEntry validate(ServiceSplitterConfigEntry entry) {
        List<ServiceSplit> splits = orEmpty(entry.splits());
        EntryValidation.require(!entry.name().isEmpty(), "Name is required");
        EntryValidation.require(!splits.isEmpty(), "no splits configured");
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        Set<List<String>> seen = new HashSet<>();
        int sum = 0;
        for (ServiceSplit split : splits) {
            String service = split.service().isEmpty() ? entry.name() : split.service();
            // Splits that modify headers differ even when they share a destination.
            boolean modifiesHeaders = split.requestHeaders() != null || split.responseHeaders() != null;
            EntryValidation.require(
                    modifiesHeaders
                            || seen.add(List.of(service, split.serviceSubset(), split.namespace(), split.partition())),
                    "split destination occurs more than once: service=" + GoQuote.quote(service) + ", subset="
                            + GoQuote.quote(split.serviceSubset()) + ", namespace=" + GoQuote.quote(split.namespace())
                            + ", partition=" + GoQuote.quote(split.partition()));
            sum += Math.round(split.weight() * HUNDREDTHS);
        }
        EntryValidation.require(
                sum == HUNDREDTHS * HUNDREDTHS,
                "the sum of all split weights must be 100, not "
                        + String.format(Locale.ROOT, "%f", (float) sum / HUNDREDTHS));
        return entry;
    }
}
