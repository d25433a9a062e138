package dev.praetor.envoy.input;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.model.peering.TrustBundle;
import java.util.List;

/** The peers whose clients may connect to a service, except those whose trust domain could pass for the local one. */
public record TrustedPeers(Input.PeerBundles bundles) implements Derived<List<PeerBundle>> {

    public static List<PeerBundle> of(Reader reader, String service) {
        return reader.get(new TrustedPeers(new Input.PeerBundles(service, false)));
    }

    @Override
    public List<PeerBundle> compute(Reader reader) {
        String local = reader.get(new TrustDomain());
        return reader.get(bundles).stream()
                .filter(bundle -> !TrustBundle.overlap(bundle.trustDomain(), local))
                .toList();
    }
}
