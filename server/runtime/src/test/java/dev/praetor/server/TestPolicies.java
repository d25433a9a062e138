package dev.praetor.server;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.request.WriteRequest;
import java.util.Map;

/** Builds the config entries that set health policies. */
public final class TestPolicies {
    private TestPolicies() {}

    public static ConfigEntryRequest upsert(String service, Map<String, String> meta, String token) {
        return new ConfigEntryRequest(
                "",
                ConfigEntryRequest.UPSERT,
                new ServiceConfigEntryBuilder()
                        .kind(ServiceConfigEntry.KIND)
                        .name(service)
                        .meta(meta)
                        .build(),
                new WriteRequest(token));
    }
}
