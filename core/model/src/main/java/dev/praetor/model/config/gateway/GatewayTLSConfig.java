package dev.praetor.model.config.gateway;

import dev.praetor.base.Lists;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The TLS settings of a gateway or listener. */
@GoStruct("GatewayTLSConfig")
public record GatewayTLSConfig(
        boolean enabled,
        @Key("SDS") @OmitEmpty @Nullable GatewayTLSSDSConfig sds,
        @Key("TLSMinVersion") @OmitEmpty String tlsMinVersion,
        @Key("TLSMaxVersion") @OmitEmpty String tlsMaxVersion,
        @OmitEmpty @Nullable List<String> cipherSuites) {

    /** Returns the versions and cipher suites, overridden by those of a listener that are set. */
    public MeshDirectionalTLSConfig limits(String minVersion, String maxVersion, @Nullable List<String> suites) {
        return new MeshDirectionalTLSConfig(
                minVersion.isEmpty() ? tlsMinVersion : minVersion,
                maxVersion.isEmpty() ? tlsMaxVersion : maxVersion,
                Lists.orEmpty(suites).isEmpty() ? cipherSuites : suites,
                null);
    }

    boolean isEmpty() {
        return !enabled
                && sds == null
                && tlsMinVersion.isEmpty()
                && tlsMaxVersion.isEmpty()
                && Lists.orEmpty(cipherSuites).isEmpty();
    }
}
