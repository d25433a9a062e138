package dev.praetor.migration.standby;

import dev.praetor.model.feature.Feature;
import dev.praetor.server.feature.FeatureGate;
import java.io.IOException;
import java.util.List;

/**
 * The gated features that Consul's clients may already be using. A feature's first use needs a response from every
 * server. If it came after the takeover, one slow or failed server would stop certificate signing, config entry writes
 * and peering. The list includes the final check's feature, whose first use would otherwise fall into the pause.
 */
public final class ConsulFeatures {
    private static final List<Feature> ALL = List.of(
            Feature.CHAIN_RULES,
            Feature.ID_CASE,
            Feature.MIGRATION_CHECK,
            Feature.KEY_INDEXES,
            Feature.MESH,
            Feature.PEERING,
            Feature.PORTS,
            Feature.TOKEN_NAMES,
            Feature.PROXY_OPTIONS,
            Feature.SERVICE_LIST);

    private ConsulFeatures() {}

    /** Records their first use, on the leader. Blocks. */
    public static void use(FeatureGate gate) throws IOException {
        for (Feature feature : ALL) {
            try {
                Replies.await(gate.use(feature).map(_ -> true));
            } catch (IOException failure) {
                throw new IOException(failure.getMessage() + "; try again", failure);
            }
        }
    }
}
