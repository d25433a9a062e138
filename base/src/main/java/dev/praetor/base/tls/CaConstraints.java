package dev.praetor.base.tls;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.jspecify.annotations.Nullable;

/**
 * A CA's name constraints (RFC 5280 section 4.2.1.10), applied as Go applies them: to the DNS names, IP addresses, email
 * addresses and URIs of every certificate below the CA. Pure.
 *
 * @param permitted if any of these has a name's type, the name must match one
 * @param excluded no name may match these
 */
record CaConstraints(List<GeneralName> permitted, List<GeneralName> excluded) {

    private static final String NOT_AUTHORIZED =
            "a root or intermediate certificate is not authorized to sign for this name: ";

    /** Go's limit on the number of names times the number of constraints. */
    private static final int MAX_COMPARISONS = 250_000;

    private static final Pattern URI_HOST =
            Pattern.compile("(?s)[^:/?#]+://(?:[^/?#]*@)?([^/?#:@%\\[]+)(?::[0-9]*)?(?:[/?#].*)?");

    private enum Type {
        DNS(GeneralName.dNSName, "DNS name"),
        IP(GeneralName.iPAddress, "IP address"),
        EMAIL(GeneralName.rfc822Name, "email address"),
        URI(GeneralName.uniformResourceIdentifier, "URI");

        final int tag;
        final String label;

        Type(int tag, String label) {
            this.tag = tag;
            this.label = label;
        }

        List<GeneralName> select(List<GeneralName> constraints) {
            return constraints.stream().filter(each -> each.getTagNo() == tag).toList();
        }
    }

    /**
     * Returns Go's error if a CA may not vouch for the names of a path, otherwise {@code null}.
     *
     * @param extension the value of the CA's name constraints extension
     * @param critical whether a constraint of an unsupported type, such as a directory name, invalidates the CA
     */
    static @Nullable String rejection(byte[] extension, boolean critical, List<X509Certificate> path) {
        try {
            NameConstraints parsed = NameConstraints.getInstance(
                    ASN1OctetString.getInstance(extension).getOctets());
            return new CaConstraints(bases(parsed.getPermittedSubtrees()), bases(parsed.getExcludedSubtrees()))
                    .rejection(critical, path);
        } catch (IllegalArgumentException | IllegalStateException | UnknownHostException malformed) {
            return "invalid NameConstraints extension";
        }
    }

    private static List<GeneralName> bases(GeneralSubtree @Nullable [] trees) {
        List<GeneralName> bases = new ArrayList<>();
        if (trees != null) {
            for (GeneralSubtree each : trees) {
                bases.add(each.getBase());
            }
        }
        return bases;
    }

    private @Nullable String rejection(boolean critical, List<X509Certificate> path) throws UnknownHostException {
        int handled = 0;
        int comparisons = 0;
        for (Type type : Type.values()) {
            CaConstraints ofType = new CaConstraints(type.select(permitted), type.select(excluded));
            if (ofType.size() == 0) {
                continue;
            }
            handled += ofType.size();
            for (X509Certificate certificate : path) {
                for (String name : CertificateRules.names(certificate, type.tag)) {
                    comparisons += ofType.size();
                    if (comparisons > MAX_COMPARISONS) {
                        return "too many names to compare with name constraints";
                    }
                    String reason = ofType.rejection(type, name);
                    if (reason != null) {
                        return NOT_AUTHORIZED + reason;
                    }
                }
            }
        }
        return critical && handled < size() ? "unhandled critical extension" : null;
    }

    private int size() {
        return permitted.size() + excluded.size();
    }

    private @Nullable String rejection(Type type, String name) throws UnknownHostException {
        String host = host(type, name);
        String subject = type.label + " " + GoQuote.quote(type == Type.IP && host != null ? host : name);
        if (host == null || host.endsWith(".")) {
            return subject + " cannot be matched against constraints";
        }
        for (GeneralName constraint : excluded) {
            if (matches(type, name, host, constraint) || type == Type.DNS && covers(name, text(constraint))) {
                return subject + " is excluded by constraint " + GoQuote.quote(text(constraint));
            }
        }
        for (GeneralName constraint : permitted) {
            if (matches(type, name, host, constraint)) {
                return null;
            }
        }
        return permitted.isEmpty() ? null : subject + " is not permitted by any constraint";
    }

    /** Returns the domain or address in a name, or {@code null} if it has none. */
    private static @Nullable String host(Type type, String name) {
        return switch (type) {
            case DNS -> name;
            case IP -> {
                InetAddress address = GoAddress.parse(name);
                yield address == null ? null : GoAddress.text(address);
            }
            case EMAIL -> name.indexOf('@') > 0 ? name.substring(name.lastIndexOf('@') + 1) : null;
            case URI -> {
                Matcher uri = URI_HOST.matcher(name);
                yield uri.matches() && GoAddress.parse(uri.group(1)) == null ? uri.group(1) : null;
            }
        };
    }

    private static boolean matches(Type type, String name, String host, GeneralName constraint) {
        if (type == Type.IP) {
            return isWithin(GoAddress.of(host).getAddress(), network(constraint));
        }
        String text = constraint.getName().toString();
        int at = type == Type.EMAIL ? text.lastIndexOf('@') : -1;
        // Only the domain of a mailbox is case-insensitive.
        return at < 0 ? isWithin(host, text) : name.equalsIgnoreCase(text) && name.regionMatches(0, text, 0, at);
    }

    private static boolean isWithin(String name, String domain) {
        String lower = name.toLowerCase(Locale.ROOT);
        String tree = domain.toLowerCase(Locale.ROOT);
        return tree.isEmpty() || lower.equals(tree) || lower.endsWith(tree.startsWith(".") ? tree : "." + tree);
    }

    private static boolean isWithin(byte[] address, byte[] network) {
        if (network.length != 2 * address.length) {
            return false;
        }
        for (int at = 0; at < address.length; at++) {
            if (((address[at] ^ network[at]) & network[address.length + at]) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether a wildcard name is also valid for a host, as {@code *.a.test} is for {@code db.a.test}. */
    private static boolean covers(String name, String host) {
        int dot = host.indexOf('.');
        return name.startsWith("*.") && dot > 0 && name.substring(1).equalsIgnoreCase(host.substring(dot));
    }

    /** Returns an address followed by its mask. */
    private static byte[] network(GeneralName constraint) {
        byte[] network = ASN1OctetString.getInstance(constraint.getName()).getOctets();
        if (network.length != 8 && network.length != 32) {
            throw new IllegalArgumentException("an IP constraint has " + network.length + " bytes");
        }
        return network;
    }

    private static String text(GeneralName constraint) throws UnknownHostException {
        if (constraint.getTagNo() != GeneralName.iPAddress) {
            return constraint.getName().toString();
        }
        byte[] network = network(constraint);
        int length = network.length / 2;
        return GoAddress.text(InetAddress.getByAddress(Arrays.copyOf(network, length))) + "/"
                + new BigInteger(1, network, length, length).bitCount();
    }
}
