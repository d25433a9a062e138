package dev.praetor.server.feature;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Fetches a server's features from its RPC port. Thread-safe. */
public final class RpcFeatureSource implements FeatureSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final PeerCalls peers;

    public RpcFeatureSource(PeerCalls peers) {
        this.peers = peers;
    }

    @Override
    public Reply<Set<String>> fetch(String id) {
        return peers.call(id, FeatureMethods.SUPPORTED, DCSpecificRequestCodec.ZERO, TIMEOUT)
                .map(response -> names(id, response));
    }

    private static Set<String> names(String id, SupportedFeatures response) {
        if (!response.id().equals(id)) {
            throw new IllegalStateException("its address belongs to server " + response.id());
        }
        List<String> names = response.names();
        return names == null ? Set.of() : Set.copyOf(names);
    }
}
