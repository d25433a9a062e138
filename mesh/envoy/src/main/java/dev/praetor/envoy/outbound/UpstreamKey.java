package dev.praetor.envoy.outbound;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;

/** An upstream. Its value lists the clusters, endpoints and routes behind the upstream's listener. */
sealed interface UpstreamKey extends Derived<Manifest> permits ServiceUpstream, QueryUpstream, PeerUpstream {

    /** Returns the key of the network filter that forwards connections to the upstream. */
    Derived<UpstreamFilter> filter();

    /** Returns whether the user's JSON may replace the upstream's listener and cluster. */
    boolean allowsEscapeHatches(Reader reader);
}
