package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import java.util.List;

/** The body of an explicit upstream's listener, which all callers with the same options share. */
record UpstreamListener(Derived<UpstreamFilter> filter, ListenerOptions options, String balance)
        implements Derived<ListenerBody> {

    @Override
    public ListenerBody compute(Reader reader) {
        return ListenerBody.of(options.listener("OUTBOUND", balance)
                .with("filter_chains", List.of(reader.get(filter).filterChain(options))));
    }
}
