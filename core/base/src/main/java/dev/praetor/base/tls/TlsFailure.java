package dev.praetor.base.tls;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates TLS failures to the messages of Go's {@code crypto/tls} where they exist. Pure. */
public final class TlsFailure {

    private static final String NOT_TLS = "tls: first record does not look like a TLS handshake";

    /** The server's error for a client without a certificate. */
    static final String NO_CERTIFICATE = "tls: client didn't provide a certificate";

    /** Matches a peer's alert as the JDK or BoringSSL reports it. Both use the names in RFC 8446. */
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)|(?:SSLV3|TLSV1)_ALERT_(\\w+)");

    /** Matches the prefix of a BoringSSL error and captures its uppercase name. */
    private static final Pattern BORINGSSL = Pattern.compile("error:[0-9a-f]+:SSL routines:OPENSSL_internal:(\\w+)");

    /** Maps fragments of JDK and BoringSSL errors about a ClientHello to Go's messages. */
    private static final Map<String, String> CLIENT_HELLO_ERRORS = Map.of(
            "are not accepted by server preferences", "tls: client offered only unsupported versions",
            "UNSUPPORTED_PROTOCOL", "tls: client offered only unsupported versions",
            "no cipher suites in common", "tls: no cipher suite supported by both client and server",
            "Unable to find key material", "tls: no cipher suite supported by both client and server",
            "NO_SHARED_CIPHER", "tls: no cipher suite supported by both client and server");

    /** The alerts of RFC 8446 section 6 that Go names differently. */
    private static final Map<String, String> ALERTS = Map.ofEntries(
            Map.entry("bad_record_mac", "bad record MAC"),
            Map.entry("certificate_expired", "expired certificate"),
            Map.entry("certificate_revoked", "revoked certificate"),
            Map.entry("certificate_unknown", "unknown certificate"),
            Map.entry("unknown_ca", "unknown certificate authority"),
            Map.entry("decode_error", "error decoding message"),
            Map.entry("decrypt_error", "error decrypting message"),
            Map.entry("protocol_version", "protocol version not supported"),
            Map.entry("insufficient_security", "insufficient security level"),
            Map.entry("no_application_protocol", "no application protocol"),
            Map.entry("unrecognized_name", "unrecognized name"));

    private TlsFailure() {}

    /** Describes a failed handshake or connection, for any application protocol. */
    public static String describe(SSLException failure) {
        String rejection = rejection(failure);
        if (rejection != null) {
            return rejection;
        }
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Unsupported or unrecognized SSL message")
                || message.startsWith("not an SSL/TLS record")) {
            return NOT_TLS;
        }
        if (message.startsWith("Remote host terminated the handshake")) {
            return "EOF";
        }
        if (message.contains("Empty client certificate chain")) {
            return NO_CERTIFICATE;
        }
        Matcher alert = ALERT.matcher(message);
        if (alert.find()) {
            String name = alert.group(1) == null ? alert.group(2).toLowerCase(Locale.ROOT) : alert.group(1);
            return "remote error: tls: " + ALERTS.getOrDefault(name, name.replace('_', ' '));
        }
        for (Map.Entry<String, String> offer : CLIENT_HELLO_ERRORS.entrySet()) {
            if (message.contains(offer.getKey())) {
                return offer.getValue();
            }
        }
        Matcher boring = BORINGSSL.matcher(message);
        if (boring.find()) {
            return "tls: " + boring.group(1).replace('_', ' ').toLowerCase(Locale.ROOT);
        }
        Throwable cause = failure.getCause();
        if (cause != null && (cause.getMessage() == null || !message.contains(cause.getMessage()))) {
            // The JDK reports some failures only as "Unexpected exception".
            message += ": " + cause;
        }
        return message.startsWith("tls: ") ? message : "tls: " + message;
    }

    /** Describes a failure of an HTTPS connection, where the server may have responded in plain HTTP. */
    public static String describeHttp(SSLException failure) {
        String message = describe(failure);
        return message.equals(NOT_TLS) ? "http: server gave HTTP response to HTTPS client" : message;
    }

    private static @Nullable String rejection(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateRejectedException rejected) {
                return rejected.getMessage();
            }
        }
        return null;
    }
}
