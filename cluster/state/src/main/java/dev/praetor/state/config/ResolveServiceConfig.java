package dev.praetor.state.config;

import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigRequestBuilder;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.model.config.RecordingLookup;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;

/** Resolves the central configuration of a proxy or gateway. The result has no query metadata. */
public record ResolveServiceConfig(ServiceConfigRequest request) implements EntryQuery<Tracked<ServiceConfigResponse>> {

    public ResolveServiceConfig {
        // Callers with different tokens and options share the query.
        request = ServiceConfigRequestBuilder.from(request)
                .datacenter("")
                .options(QueryOptionsCodec.ZERO)
                .build();
    }

    @Override
    public Indexed<Tracked<ServiceConfigResponse>> run(StateSnapshot snapshot) {
        RecordingLookup entries = new RecordingLookup(ConfigTables.lookup(snapshot));
        return snapshot.indexed(sharedIndex(snapshot), Tracked.of(CentralConfig.resolve(entries, request), entries));
    }

    @Override
    public Interest interest() {
        return new Interest.Entry(Scope.LOCAL, ServiceConfigEntry.KIND, request.name());
    }

    @Override
    public Interest interestOf(Tracked<ServiceConfigResponse> result) {
        return result.interest();
    }
}
