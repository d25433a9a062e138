package dev.praetor.base.tls;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A CA's name constraints (RFC 5280 section 4.2.1.10), applied as Go applies them: to the DNS names, IP addresses, email
 * addresses and URIs of every certificate below the CA. Pure.
 *
 * @param permitted if any of these has a name's type, the name must match one
 * @param excluded no name may match these
 */
record CaConstraints(List<Subtree> permitted, List<Subtree> excluded) {

    private static final String NOT_AUTHORIZED =
            "a root or intermediate certificate is not authorized to sign for this name: ";

    /** Go's limit on the number of names times the number of constraints. */
    private static final int MAX_COMPARISONS = 250_000;

    /** @param base a name, or an address followed by its mask, with one character for each byte */
    record Subtree(int type, String base) {

        byte[] network() {
            return base.getBytes(StandardCharsets.ISO_8859_1);
        }

        boolean isValid() {
            boolean isDomain =
                    NameSyntax.isDomain(base.length() > 1 && base.startsWith(".") ? base.substring(1) : base);
            return switch (type) {
                case NameSyntax.DNS -> isDomain;
                case NameSyntax.URI -> isDomain && GoAddress.parse(base) == null;
                case NameSyntax.EMAIL -> base.contains("@") ? NameSyntax.isMailbox(base) : isDomain;
                case NameSyntax.IP -> isNetwork();
                default -> true;
            };
        }

        private boolean isNetwork() {
            int length = base.length() / 2;
            if (base.length() % 2 != 0 || !NameSyntax.isAddress(Arrays.copyOf(network(), length))) {
                return false;
            }
            BigInteger mask = new BigInteger(1, network(), length, length);
            return mask.signum() == 0 || mask.bitCount() + mask.getLowestSetBit() == length * Byte.SIZE;
        }
    }

    private enum Type {
        DNS(NameSyntax.DNS, "DNS name"),
        IP(NameSyntax.IP, "IP address"),
        EMAIL(NameSyntax.EMAIL, "email address"),
        URI(NameSyntax.URI, "URI");

        final int tag;
        final String label;

        Type(int tag, String label) {
            this.tag = tag;
            this.label = label;
        }

        List<Subtree> select(List<Subtree> constraints) {
            return constraints.stream().filter(each -> each.type() == tag).toList();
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
            DerReader value = new DerReader(extension).read(DerReader.OCTET_STRING);
            DerReader fields = value.read(DerReader.SEQUENCE);
            CaConstraints parsed = new CaConstraints(
                    subtrees(fields, DerReader.CONSTRUCTED), subtrees(fields, DerReader.CONSTRUCTED + 1));
            DerReader.require(parsed.size() > 0 && !fields.hasNext() && !value.hasNext());
            return parsed.rejection(critical, path);
        } catch (CertificateParsingException | UnknownHostException malformed) {
            return "invalid NameConstraints extension";
        }
    }

    private static List<Subtree> subtrees(DerReader fields, int tag) throws CertificateParsingException {
        List<Subtree> subtrees = new ArrayList<>();
        if (fields.tag() == tag) {
            for (DerReader list = fields.read(tag); list.hasNext(); ) {
                DerReader tree = list.read(DerReader.SEQUENCE);
                Subtree subtree = new Subtree(
                        tree.tag() - DerReader.PRIMITIVE, tree.read(tree.tag()).text());
                DerReader.require(subtree.isValid());
                subtrees.add(subtree);
            }
        }
        return subtrees;
    }

    private @Nullable String rejection(boolean critical, List<X509Certificate> path) throws UnknownHostException {
        int handled = 0;
        int comparisons = 0;
        for (Type type : Type.values()) {
            CaConstraints ofType = new CaConstraints(type.select(permitted), type.select(excluded));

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
        return critical && handled < size() ? CertificateExtensions.UNHANDLED : null;
    }

    private int size() {
        return permitted.size() + excluded.size();
    }

    private @Nullable String rejection(Type type, String name) throws UnknownHostException {
        String host = host(type, name);
        String subject = type.label + " " + GoQuote.quote(type == Type.IP && host != null ? host : name);
        if (host == null) {
            return subject + " cannot be matched against constraints";
        }
        for (Subtree constraint : excluded) {
            if (matches(type, name, host, constraint) || (type != Type.IP && covers(host, constraint.base()))) {
                return subject + " is excluded by constraint " + GoQuote.quote(text(constraint));
            }
        }
        for (Subtree constraint : permitted) {
            if (matches(type, name, host, constraint)) {
                return null;
            }
        }
        return permitted.isEmpty() ? null : subject + " is not permitted by any constraint";
    }

    /** Returns the domain or address in a name, or {@code null} if it has none. */
    private static @Nullable String host(Type type, String name) {
        return switch (type) {
            case DNS -> NameSyntax.isDomain(name) ? name : null;
            case IP -> {
                InetAddress address = GoAddress.parse(name);
                yield address == null ? null : GoAddress.text(address);
            }
            case EMAIL -> NameSyntax.isMailbox(name) ? name.substring(name.lastIndexOf('@') + 1) : null;
            case URI -> {
                String host = NameSyntax.hostOf(name);
                yield host == null || host.isEmpty() || CertificateRules.isAddress(host) ? null : host;
            }
        };
    }

    private static boolean matches(Type type, String name, String host, Subtree constraint) {
        if (type == Type.IP) {
            return isWithin(GoAddress.of(host).getAddress(), constraint.network());
        }
        String text = constraint.base();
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
    private static boolean covers(String host, String base) {
        int dot = base.indexOf('.');
        return host.startsWith("*")
                && dot >= 0
                && host.substring(Math.max(0, host.indexOf('.'))).equalsIgnoreCase(base.substring(dot));
    }

    private static String text(Subtree constraint) throws UnknownHostException {
        if (constraint.type() != NameSyntax.IP) {
            return constraint.base();
        }
        byte[] network = constraint.network();
        int length = network.length / 2;
        return GoAddress.text(InetAddress.getByAddress(Arrays.copyOf(network, length))) + "/"
                + new BigInteger(1, network, length, length).bitCount();
    }
}
