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
 * Signs AWS requests with Signature Version 4.
 *
 * @param now the signing time; AWS accepts a request for a few minutes afterwards
 */
record AwsSigner(AwsCredentials keys, Instant now) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";

    /**
     * Returns the headers of a signed POST request.
     *
     * @param service the AWS service, such as {@code sts}
     * @param region the service's region
     * @param extraHeaders additional headers to sign
     */
    Map<String, String> headers(URI url, String service, String region, String body, Map<String, String> extraHeaders) {
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(extraHeaders);
        headers.put("Content-Length", Integer.toString(body.length()));
        headers.put("Content-Type", "application/x-www-form-urlencoded; charset=utf-8");
        headers.put("X-Amz-Date", time);
        if (!keys.sessionToken().isEmpty()) {
            headers.put("X-Amz-Security-Token", keys.sessionToken());
        }
        headers.put("Authorization", authorization(url, List.of(time.substring(0, 8), region, service), headers, body));
        return headers;
    }

    /**
     * Builds the {@code Authorization} header.
     *
     * @param scopeParts the date, region and service of the credential scope
     */
    private String authorization(URI url, List<String> scopeParts, Map<String, String> headers, String body) {
        Map<String, String> signed = new TreeMap<>();
        // The canonical request collapses each run of whitespace to one space. The header is sent unchanged.
        headers.forEach((name, value) ->
                signed.put(name.toLowerCase(Locale.ROOT), value.strip().replaceAll("\\s+", " ")));
        signed.put("host", url.getRawAuthority());
        String names = String.join(";", signed.keySet());
        StringBuilder request = new StringBuilder("POST\n");
        request.append(url.getRawPath()).append("\n\n");
        signed.forEach(
                (name, value) -> request.append(name).append(':').append(value).append('\n'));
        request.append('\n').append(names).append('\n').append(hash(body));
        String scope = String.join("/", scopeParts) + "/aws4_request";
        byte[] key = ("AWS4" + keys.secret()).getBytes(StandardCharsets.UTF_8);
        for (String part : scopeParts) {
            key = hmac(key, part);
        }
        key = hmac(key, "aws4_request");
        String text = ALGORITHM + "\n" + headers.get("X-Amz-Date") + "\n" + scope + "\n" + hash(request.toString());
        return ALGORITHM + " Credential=" + keys.id() + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                + HexFormat.of().formatHex(hmac(key, text));
    }

    private static String hash(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }
}
