package dev.praetor.agent.config;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A TLS version in the configuration. */
public enum TlsVersion {
    /** The lowest version that the platform considers secure. */
    TLS_AUTO("TLS_AUTO", "TLSv1.2", ""),
    TLS_1_0("TLSv1_0", "TLSv1", "tls10"),
    TLS_1_1("TLSv1_1", "TLSv1.1", "tls11"),
    TLS_1_2("TLSv1_2", "TLSv1.2", "tls12"),
    TLS_1_3("TLSv1_3", "TLSv1.3", "tls13");

    private final String configName;
    private final String protocol;
    private final String oldName;

    TlsVersion(String configName, String protocol, String oldName) {
        this.configName = configName;
        this.protocol = protocol;
        this.oldName = oldName;
    }

    /** Returns the config name, such as {@code TLSv1_2}. */
    public String configName() {
        return configName;
    }

    /** Returns the JDK names of this version and all later versions. */
    public List<String> enabledProtocols() {
        return Arrays.stream(values())
                .filter(each -> each != TLS_AUTO && each.protocol.compareTo(protocol) >= 0)
                .map(each -> each.protocol)
                .toList();
    }

    /** Returns the version with the given name, or {@code null}. */
    static @Nullable TlsVersion of(String configName) {
        return Arrays.stream(values())
                .filter(each -> each.configName.equals(configName))
                .findFirst()
                .orElse(null);
    }

    /** Returns the version with the given deprecated name, such as {@code tls12}, or {@code null}. */
    static @Nullable TlsVersion ofOldName(String configName) {
        return Arrays.stream(values())
                .filter(each -> !each.oldName.isEmpty() && each.oldName.equals(configName))
                .findFirst()
                .orElse(null);
    }

    /** Lists all names, for error messages. */
    static String configNames() {
        return "["
                + String.join(
                        ", ",
                        Arrays.stream(values()).map(TlsVersion::configName).toList()) + "]";
    }
}
