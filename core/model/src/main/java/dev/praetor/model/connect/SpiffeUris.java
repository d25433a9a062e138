package dev.praetor.model.connect;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between SPIFFE IDs and URIs. Pure. */
final class SpiffeUris {

    private static final String SCHEME = "spiffe://";
    private static final String PARTITION = "(?:/ap/([^/]+))?";
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:-]*");
    private static final Pattern SERVICE = Pattern.compile(PARTITION + "/ns/([^/]+)/dc/([^/]+)/svc/([^/]+)");
    private static final Pattern AGENT = Pattern.compile(PARTITION + "/agent/client/dc/([^/]+)/id/([^/]+)");
    private static final Pattern GATEWAY = Pattern.compile(PARTITION + "/gateway/mesh/dc/([^/]+)");
    private static final Pattern SERVER = Pattern.compile("/agent/server/dc/([^/]+)");

    /** The punctuation that Go does not escape in a path. */
    private static final String UNESCAPED = "-_.~$&+,/:;=@";

    /** Matches the path segments that {@link #format} produces, in which only the other bytes are escaped. */
    static final String CANONICAL_SEGMENT =
            "(?:[-\\w.~$&+,:;=@]|%(?:[0189A-F][0-9A-F]|2[0-35789A]|3[CEF]|5[B-E]|60|7[B-DF]))+";

    private SpiffeUris() {}

    static String format(String host, String partition, String path) {
        StringBuilder uri = new StringBuilder(SCHEME).append(host);
        String fullPath = partition.equals(SpiffeId.DEFAULT) ? path : "/ap/" + partition + path;
        for (byte b : fullPath.getBytes(StandardCharsets.UTF_8)) {
            if (b > 0 && (Character.isLetterOrDigit(b) || UNESCAPED.indexOf(b) >= 0)) {
                uri.append((char) b);
            } else {
                uri.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return uri.toString();
    }

    static SpiffeId parse(String uri) {
        if (!uri.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            throw new IllegalArgumentException("SPIFFE ID must have 'spiffe' scheme");
        }
        int slash = uri.indexOf('/', SCHEME.length());
        String host = uri.substring(SCHEME.length(), slash < 0 ? uri.length() : slash);
        String path = slash < 0 ? "" : uri.substring(slash);
        // The SPIFFE standard forbids user info, queries and fragments, which could disguise one ID as another.
        if (!HOST.matcher(host).matches() || path.chars().anyMatch(c -> c == '?' || c == '#' || c < ' ')) {
            throw malformed(uri);
        }
        if (path.isEmpty() && host.indexOf('.') > 0) {
            return new SpiffeId.Signing(host);
        }
        Matcher match = SERVICE.matcher(path);
        if (match.matches()) {
            return new SpiffeId.Service(
                    host,
                    segment(match, 1, uri),
                    segment(match, 2, uri),
                    segment(match, 3, uri),
                    segment(match, 4, uri));
        }
        if (match.usePattern(AGENT).matches()) {
            return new SpiffeId.Agent(host, segment(match, 1, uri), segment(match, 2, uri), segment(match, 3, uri));
        }
        if (match.usePattern(GATEWAY).matches()) {
            return new SpiffeId.MeshGateway(host, segment(match, 1, uri), segment(match, 2, uri));
        }
        if (match.usePattern(SERVER).matches()) {
            return new SpiffeId.Server(host, segment(match, 1, uri));
        }
        throw malformed(uri);
    }

    /** Unescapes a path segment. Only the partition can be absent. */
    private static String segment(Matcher match, int group, String uri) {
        String escaped = match.group(group);
        if (escaped == null) {
            return SpiffeId.DEFAULT;
        }
        byte[] in = escaped.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(in.length);
        int at = 0;
        while (at < in.length) {
            if (in[at] != '%') {
                out.write(in[at++]);
            } else if (at + 2 < in.length && HexFormat.isHexDigit(in[at + 1]) && HexFormat.isHexDigit(in[at + 2])) {
                out.write(HexFormat.fromHexDigit(in[at + 1]) << 4 | HexFormat.fromHexDigit(in[at + 2]));
                at += 3;
            } else {
                throw malformed(uri);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    private static IllegalArgumentException malformed(String uri) {
        return new IllegalArgumentException("SPIFFE ID is not in the expected format: " + uri);
    }
}
