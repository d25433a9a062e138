package dev.praetor.envoy.input;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The certificates that proxies trust.
 *
 * @param trustDomain such as {@code 11111111-2222-3333-4444-555555555555.consul}
 * @param rootsPem all root certificates, each ending in a newline
 */
public record TrustBundle(String trustDomain, String rootsPem) {

    public static TrustBundle of(String trustDomain, List<String> rootPems) {
        return new TrustBundle(
                trustDomain, rootPems.stream().map(TrustBundle::endLine).collect(Collectors.joining()));
    }

    static String endLine(String pem) {
        return pem.endsWith("\n") ? pem : pem + "\n";
    }
}
