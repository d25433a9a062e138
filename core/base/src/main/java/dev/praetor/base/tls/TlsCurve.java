package dev.praetor.base.tls;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group for the TLS key exchange. */
public enum TlsCurve {
    X25519_MLKEM768("X25519MLKEM768", null),
    X25519("X25519", "x25519"),
    P_256("P-256", "secp256r1"),
    P_384("P-384", "secp384r1"),
    P_521("P-521", "secp521r1");

    private final String configName;
    private final @Nullable String jdkName;

    TlsCurve(String configName, @Nullable String jdkName) {
        this.configName = configName;
        this.jdkName = jdkName;
    }

    /** Returns the curve with a {@link #configName}, or {@code null} if there is none. */
    public static @Nullable TlsCurve of(String name) {
        for (TlsCurve curve : values()) {
            if (curve.configName.equals(name)) {
                return curve;
            }
        }
        return null;
    }

    public static List<String> configNames() {
        return Arrays.stream(values()).map(TlsCurve::configName).toList();
    }

    /** The name in the agent's configuration, which is also BoringSSL's. */
    public String configName() {
        return configName;
    }

    /** The JDK's name, or {@code null} if only BoringSSL has the curve. */
    public @Nullable String jdkName() {
        return jdkName;
    }
}
