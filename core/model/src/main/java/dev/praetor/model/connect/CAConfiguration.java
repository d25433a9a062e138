package dev.praetor.model.connect;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Alias;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The CA's configuration.
 *
 * @param clusterId the UUID in the trust domain; users cannot change it
 * @param provider {@link #CONSUL} or {@link #VAULT}
 * @param config the provider's settings as written, which may include private keys and tokens
 * @param state data that the provider keeps; read-only for users
 * @param forceWithoutCrossSigning whether to rotate even if the old root cannot sign the new one
 */
@GoStruct(value = "CAConfiguration", ownDecoder = true)
public record CAConfiguration(
        @JsonSkip @Key("ClusterID") String clusterId,
        String provider,
        @Nullable Map<String, @Nullable Object> config,
        @Nullable Map<String, String> state,
        @Alias("force_without_cross_signing") boolean forceWithoutCrossSigning,
        @Inline RaftIndex raftIndex) {

    /** The built-in provider. */
    public static final String CONSUL = "consul";

    public static final String VAULT = "vault";
    public static final String CYBERARK = "pan-distributed-issuer";
    public static final String CYBERARK_REJECTION =
            "the CyberArk provider " + CYBERARK + " requires Consul Enterprise; use consul or vault";

    public String trustDomain() {
        return SpiffeId.Signing.ofCluster(clusterId).host();
    }

    public CAConfiguration at(RaftIndex indexes) {
        return new CAConfiguration(clusterId, provider, config, state, forceWithoutCrossSigning, indexes);
    }

    public boolean hasSameSettings(CAConfiguration other) {
        return provider.equals(other.provider) && Objects.equals(config, other.config);
    }

    /** Omits the settings. */
    @Override
    public String toString() {
        return "CAConfiguration[provider=" + provider + "]";
    }
}
