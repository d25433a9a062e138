package dev.praetor.base.tls;

import java.util.List;

/**
 * The algorithms that a TLS connection may use.
 *
 * @param versions the JDK's version names, lowest first
 * @param suites the TLS 1.2 cipher suites, ignoring those that the library lacks; empty for the defaults. TLS 1.3 suites
 *     are always enabled
 * @param curves the key exchange groups in order of preference, ignoring those that the library lacks; empty for the
 *     defaults
 */
public record TlsOptions(List<String> versions, List<String> suites, List<TlsCurve> curves) {

    /** Returns the options with the default cipher suites and curves. */
    public static TlsOptions of(List<String> versions) {
        return new TlsOptions(versions, List.of(), List.of());
    }
}
