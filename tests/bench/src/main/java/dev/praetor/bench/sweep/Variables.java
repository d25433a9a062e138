package dev.praetor.bench.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The variables of one {@link Side}. A value holds one byte in each character. Not thread-safe. */
final class Variables {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w-]+)}");
    private static final Pattern REPETITION = Pattern.compile("<<(\\S+) (.*?)(,?)>>", Pattern.DOTALL);

    /** The largest value of a key, less room for a call's number. */
    private static final int BLOB_BYTES = 512 * 1024 - 16;

    private final Map<String, String> values = new HashMap<>();

    Variables(Size size) {
        values.put("policies", Integer.toString(size.policies()));
        values.put("queries", Integer.toString(size.queries()));
        values.put("local", Integer.toString(size.local()));
        values.put("batch", Integer.toString(size.batch()));
        values.put("twenties", Integer.toString(size.batch() / 20));
        values.put("proxies", Integer.toString(size.meshed() * DataSet.INSTANCES));
        for (String token : List.of("root", "app", "operator", "wide", "agent")) {
            values.put(token, UUID.nameUUIDFromBytes(token.getBytes(ISO_8859_1)).toString());
        }
        values.put("anonymous", "");
        byte[] blob = new byte[BLOB_BYTES];
        new SplittableRandom(0).nextBytes(blob);
        values.put("blob", new String(blob, ISO_8859_1));
        try {
            createJwt();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has RSA", impossible);
        }
        beginCall(0);
    }

    private void createJwt() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair key = generator.generateKeyPair();
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        // Without "nbf", a token becomes valid only minutes before it expires.
        String claims =
                "{\"iss\": \"sweep\", \"aud\": \"consul\", \"sub\": \"svc-1\", \"nbf\": 1, \"exp\": 4000000000}";
        String message = base64.encodeToString("{\"alg\": \"RS256\"}".getBytes(ISO_8859_1)) + "."
                + base64.encodeToString(claims.getBytes(ISO_8859_1));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key.getPrivate());
        signature.update(message.getBytes(ISO_8859_1));
        values.put("jwt", message + "." + base64.encodeToString(signature.sign()));
        values.put("jwt-key", Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
    }

    /** Sets the variables that differ in every call. */
    void beginCall(int number) {
        values.put("n", Integer.toString(number));
        values.put("mark", "from" + number + "to");
        values.put("address", "127.100." + (100 + number / 100 % 100) + "." + (100 + number % 100));
        values.put("status", number % 2 == 0 ? "passing" : "warning");
        values.put("value", DataSet.value(number));
    }

    void set(String name, String value) {
        values.put(name, value);
    }

    String get(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("unknown variable: " + name);
        }
        return value;
    }

    /** Replaces repetitions and then variables. A comma at the end of a repetition only separates its copies. */
    String expand(String template) {
        String repeated = REPETITION
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(IntStream.range(0, count(found.group(1)))
                        .mapToObj(index -> found.group(2).replace("#", Integer.toString(index)))
                        .collect(Collectors.joining(found.group(3)))));
        return REFERENCE.matcher(repeated).replaceAll(found -> Matcher.quoteReplacement(get(found.group(1))));
    }

    int count(String template) {
        return Integer.parseInt(expand(template));
    }
}
