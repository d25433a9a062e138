package dev.praetor.model.config.entry;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS settings for one direction. */
@GoStruct("MeshDirectionalTLSConfig")
public record MeshDirectionalTLSConfig(
        @Key("TLSMinVersion") @OmitEmpty String tlsMinVersion,
        @Key("TLSMaxVersion") @OmitEmpty String tlsMaxVersion,
        @OmitEmpty @Nullable List<String> cipherSuites,

        @Addition(json = true) @OmitEmpty @Key("ECDHCurves") @Nullable
        List<String> ecdhCurves) {

    public MeshDirectionalTLSConfig {
        ecdhCurves = ecdhCurves == null || ecdhCurves.isEmpty() ? null : ecdhCurves;
    }
}
