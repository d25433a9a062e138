package dev.praetor.agent.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.RepeatedKey;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.EntryDocument;
import dev.praetor.model.config.batch.MetaWarnings;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.wire.JsonException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads and checks the entries in {@code config_entries.bootstrap} (config.md 10.1). Pure. */
final class BootstrapEntryRules {

    private static final String KEY = "config_entries.bootstrap";

    private BootstrapEntryRules() {}

    /** @param warnings receives a line for each entry that has the kind and name of an earlier one, or a mistyped policy */
    static List<ConfigEntry> read(List<Map<String, Object>> documents, List<String> warnings) throws ConfigException {
        List<ConfigEntry> entries = new ArrayList<>();
        Map<List<String>, Integer> positions = new HashMap<>();
        for (int position = 0; position < documents.size(); position++) {
            ConfigEntry entry;
            try {
                entry = EntryRules.validate(EntryDocument.read(documents.get(position), List.of()));
            } catch (JsonException | EntryException e) {
                throw new ConfigException(KEY + "[" + position + "]: " + e.getMessage());
            }
            String invalid = entry instanceof ServiceConfigEntry ? ServicePolicy.error(entry.meta()) : "";
            if (!invalid.isEmpty()) {
                throw new ConfigException(KEY + "[" + position + "]: " + invalid);
            }
            Integer first =
                    positions.putIfAbsent(List.of(entry.kind(), entry.name().toLowerCase(Locale.ROOT)), position);
            if (first == null) {
                entries.add(entry);
                for (String warning : MetaWarnings.of(entry)) {
                    warnings.add(KEY + "[" + position + "]: " + warning);
                }
            } else {
                warnings.add(KEY + "[" + position + "] is ignored: " + KEY + "[" + first + "] already defines "
                        + entry.kind() + " " + GoQuote.quote(entry.name()));
            }
        }
        return List.copyOf(entries);
    }

    /** Whether a repeated key of a configuration file is inside an entry. */
    static boolean isInEntry(RepeatedKey key) {
        return key.path().size() > 2
                && String.join(".", key.path().subList(0, 2)).equalsIgnoreCase(KEY);
    }

    /**
     * Checks a key that is repeated inside an entry.
     *
     * @throws ConfigException if the entry would not be stored as written
     */
    static void requireNoLoss(String source, RepeatedKey key) throws ConfigException {
        try {
            EntryDocument.requireNoLoss(
                    List.of(new RepeatedKey(key.path().subList(2, key.path().size()), key.line(), key.sameValue())));
        } catch (JsonException lossy) {
            throw new ConfigException("failed to parse " + source + ": " + KEY + ": " + lossy.getMessage());
        }
    }
}
