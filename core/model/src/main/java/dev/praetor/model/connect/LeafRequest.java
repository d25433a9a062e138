package dev.praetor.model.connect;

import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.model.request.WriteRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A new private key and the signing request for its leaf certificate.
 *
 * @param privateKeyPem an {@code EC PRIVATE KEY} on the curve P-256
 * @param csrPem the value for {@link CASignRequest#csr}
 */
public record LeafRequest(String privateKeyPem, String csrPem) {

    private static final int MAX_HOST_LENGTH = 260;
    private static final Pattern HOST_NAME = Pattern.compile("[-\\w*.:\\[\\]]*");

    /**
     * Returns whether the CA signs a DNS name. Envoy takes any name in a certificate for an identity, and copies it into
     * headers unescaped. Only the characters are checked: agents send ingress hosts and {@code dns_san} as configured,
     * with wildcards, ports, IPv6 addresses and empty entries.
     */
    public static boolean isHostName(String name) {
        return name.length() <= MAX_HOST_LENGTH && HOST_NAME.matcher(name).matches();
    }

    /** Returns whether a DNS name may match {@code server.<datacenter>.<domain>}, which the CA does not sign. */
    public static boolean mayNameAServer(String name, String domain) {
        String suffix = "." + domain.toLowerCase(Locale.ROOT);
        String host = name.toLowerCase(Locale.ROOT);
        host = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        if (!host.endsWith(suffix)) {
            return false;
        }
        List<String> labels =
                List.of(host.substring(0, host.length() - suffix.length()).split("\\.", -1));
        // Gateways serve *.ingress.<domain> and *.api-gateway.<domain>.
        boolean wildcard = labels.size() == 2
                && labels.getFirst().contains("*")
                && !Set.of("ingress", "api-gateway").contains(labels.getLast());
        // A service may be named "server", as in server.service.<domain>.
        boolean literal = labels.size() >= 2
                && labels.get(labels.size() - 2).equals("server")
                && !Set.of("ingress", "api-gateway", "service", "virtual").contains(labels.getLast());
        return wildcard || literal;
    }

    /**
     * Generates a key and a request. The first call loads BouncyCastle, so do not call this on an event loop.
     *
     * @param dnsNames those that are not {@linkplain #isHostName host names} are left out; no client could dial them
     */
    public static LeafRequest generate(SpiffeId id, List<String> dnsNames, List<InetAddress> addresses) {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        SubjectNames names = new SubjectNames(
                List.of(id.uri()),
                dnsNames.stream().filter(LeafRequest::isHostName).toList(),
                addresses);
        return new LeafRequest(key.pem(), SigningRequest.forLeaf(key, names));
    }

    /** Returns the request for {@code ConnectCA.Sign}. */
    public CASignRequest toSignRequest(String datacenter, String token) {
        return new CASignRequest(datacenter, csrPem, new WriteRequest(token), true);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "LeafRequest[]";
    }
}
