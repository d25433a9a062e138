package dev.praetor.cli.command.login;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests to AWS by its Signature Version 4.
 *
 * @param now when; AWS takes a request for some minutes from then
 */
record AwsSigner(AwsKeys keys, Instant now) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";

    /**
     * The headers of a POST, with its signature.
     *
     * @param service the part of AWS that it is for, such as {@code sts}
     * @param region where that is
     * @param further headers that are signed too
     */
    Map<String, String> headers(URI url, String service, String region, String body, Map<String, String> further) {
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(further);
        headers.put("Content-Length", Integer.toString(body.length()));
        headers.put("Content-Type", "application/x-www-form-urlencoded; charset=utf-8");
        headers.put("X-Amz-Date", time);
        if (!keys.sessionToken().isEmpty()) {
            headers.put("X-Amz-Security-Token", keys.sessionToken());
        }
        headers.put("Authorization", authorization(url, List.of(time.substring(0, 8), region, service), headers, body));
        return headers;
    }

    /** @param place the day, region and service that the signature is for */
    private String authorization(URI url, List<String> place, Map<String, String> headers, String body) {
        Map<String, String> signed = new TreeMap<>();
        // The canonical request has one space for each run of white space; the header is sent as it is.
        headers.forEach((name, value) ->
                signed.put(name.toLowerCase(Locale.ROOT), value.strip().replaceAll("\\s+", " ")));
        signed.put("host", url.getRawAuthority());
        String names = String.join(";", signed.keySet());
        StringBuilder request = new StringBuilder("POST\n");
        request.append(url.getRawPath()).append("\n\n");
        signed.forEach(
                (name, value) -> request.append(name).append(':').append(value).append('\n'));
        request.append('\n').append(names).append('\n').append(hash(body));
        String scope = String.join("/", place) + "/aws4_request";
        byte[] key = ("AWS4" + keys.secret()).getBytes(StandardCharsets.UTF_8);
        for (String part : place) {
            key = code(key, part);
        }
        key = code(key, "aws4_request");
        String text = ALGORITHM + "\n" + headers.get("X-Amz-Date") + "\n" + scope + "\n" + hash(request.toString());
        return ALGORITHM + " Credential=" + keys.id() + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                + HexFormat.of().formatHex(code(key, text));
    }

    private static String hash(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static byte[] code(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
