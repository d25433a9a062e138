package dev.praetor.envoy.outbound;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The services that a transparent proxy may call because intentions allow it.
 *
 * @param bound the upstreams that have a listener of their own, and so no virtual IP
 * @param settings by service name, with defaults under {@link #WILDCARD}
 */
record ImplicitUpstreams(Caller caller, Set<String> bound, Map<String, UpstreamSettings> settings) {

    static final String WILDCARD = "*";

    List<ServiceUpstream> read(Reader reader) {
        UpstreamSettings defaults = Objects.requireNonNull(settings.get(WILDCARD));
        return reader.get(new Input.IntentionUpstreams(caller.tls().service())).stream()
                .map(service -> ServiceUpstream.of(
                        service, service, caller.datacenter(), settings.getOrDefault(service, defaults), caller))
                .toList();
    }

    /** Returns all imported services without a listener of their own, because a peer's intentions are unknown here. */
    List<PeerUpstream> readImported(Reader reader) {
        UpstreamSettings defaults = Objects.requireNonNull(settings.get(WILDCARD));
        List<PeerUpstream> upstreams = new ArrayList<>();
        for (Input.Imported service : reader.get(new Input.Imports())) {
            String id = Names.peerUpstream(service.service(), service.peer());
            if (!bound.contains(id)) {
                upstreams.add(
                        new PeerUpstream(id, new PeerTarget(service), settings.getOrDefault(id, defaults), caller));
            }
        }
        return upstreams;
    }
}
