package dev.praetor.base.tls;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The checks that Go applies to a server's leaf certificate before building a chain, with Go's messages: it must be
 * valid now and must name the server (RFC 6125, subject alternative names only). All of Praetor's TLS clients use these
 * rules. Pure.
 */
public final class CertificateRules {

    /** With this many names or more, errors give only the count. */
    private static final int MAX_LISTED_NAMES = 100;

    private CertificateRules() {}

    /**
     * Checks a server certificate.
     *
     * @param host a name or IP address, with or without brackets
     * @return {@code null} if it is valid, otherwise the message that follows {@code x509: }
     */
    public static @Nullable String rejection(X509Certificate certificate, String host, Instant now) {
        String validityError = validityError(certificate, now);
        return validityError != null ? validityError : mismatch(certificate, unbracketed(host));
    }

    /** Whether a host is an IP address, with or without brackets. */
    public static boolean isAddress(String host) {
        return GoAddress.parse(unbracketed(host)) != null;
    }

    /** Returns an error if the certificate is expired or not yet valid, otherwise {@code null}. */
    static @Nullable String validityError(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return validityError(now, "after", end);
        }
        Instant begin = certificate.getNotBefore().toInstant();
        return now.isBefore(begin) ? validityError(now, "before", begin) : null;
    }

    private static String validityError(Instant now, String relation, Instant bound) {
        String local = now.truncatedTo(ChronoUnit.SECONDS)
                .atZone(ZoneId.systemDefault())
                .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
        return "certificate has expired or is not yet valid: current time " + local + " is " + relation + " " + bound;
    }

    private static String unbracketed(String host) {
        return host.startsWith("[") && host.endsWith("]") && host.length() > 2
                ? host.substring(1, host.length() - 1)
                : host;
    }

    private static @Nullable String mismatch(X509Certificate certificate, String host) {
        InetAddress address = GoAddress.parse(host);
        List<String> valid = address == null ? names(certificate, NameSyntax.DNS) : addresses(certificate);
        String expected = address == null ? host : GoAddress.text(address);
        if (valid.stream().anyMatch(each -> address == null ? matches(each, host) : each.equals(expected))) {
            return null;
        }
        if (!hasNames(certificate) && matches(X500Names.commonName(certificate.getSubjectX500Principal()), host)) {
            return "certificate relies on legacy Common Name field, use SANs instead";
        }
        if (valid.isEmpty()) {
            return address == null
                    ? "certificate is not valid for any names, but wanted to match " + host
                    : "cannot validate certificate for " + expected + " because it doesn't contain any IP SANs";
        }
        if (valid.size() >= MAX_LISTED_NAMES) {
            return "certificate is valid for " + valid.size() + (address == null ? " names" : " IP SANs")
                    + ", but none matched " + expected;
        }
        return "certificate is valid for " + String.join(", ", valid) + ", not " + expected;
    }

    /** A wildcard matches only the whole first label. */
    private static boolean matches(String pattern, String host) {
        String expected = host.toLowerCase(Locale.ROOT);
        String name = expected.endsWith(".") ? expected.substring(0, expected.length() - 1) : expected;
        String allowed = pattern.toLowerCase(Locale.ROOT);
        if (name.isEmpty() || !allowed.startsWith("*.")) {
            return !name.isEmpty() && allowed.equals(name);
        }
        int dot = name.indexOf('.');
        return dot > 0 && allowed.substring(1).equals(name.substring(dot));
    }

    private static List<String> addresses(X509Certificate certificate) {
        List<String> addresses = new ArrayList<>();
        for (String each : names(certificate, NameSyntax.IP)) {
            InetAddress address = GoAddress.parse(each);
            if (address != null) {
                addresses.add(GoAddress.text(address));
            }
        }
        return addresses;
    }

    private static boolean hasNames(X509Certificate certificate) {
        try {
            return certificate.getSubjectAlternativeNames() != null;
        } catch (CertificateParsingException e) {
            return true;
        }
    }

    /** Returns the subject alternative names of one type. */
    static List<String> names(X509Certificate certificate, int kind) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            if (all != null) {
                for (List<?> each : all) {
                    if (Integer.valueOf(kind).equals(each.getFirst())) {
                        names.add(String.valueOf(each.get(1)));
                    }
                }
            }
        } catch (CertificateParsingException e) {
            // A certificate with unparsable names matches no host.
        }
        return names;
    }
}
