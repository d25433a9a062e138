package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.text.XmlElement;
import dev.praetor.build.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any input from a client or server yields either an identity or an error with a message. */
@Tag("slow")
final class CredentialFuzzTest {

    private static final long SEED = Seed.VALUE;
    private static final Signer SIGNER = Signer.of("EdDSA");
    private static final String CLAIMS =
            "{\"iss\":\"i\",\"aud\":[\"a\",\"b\"],\"sub\":\"alice\",\"exp\":" + TestTools.NOW
                    + ",\"nbf\":1.5e9,\"iat\":1500000000,\"groups\":[\"x\",1,true],\"meta\":{\"env\":[{\"a/b\":\"c\"}]}}";

    /** Characters that are special to one of the parsers, plus a few that are not. */
    private static final String CHARACTERS = "{}[]\",:.\\/=+-_0123456789eEtrufalsn%&;<>!?'\u0000\n\u00e9 aZ";

    private final Random random = new Random(SEED);

    @BeforeEach
    void printSeed() {
        System.err.println("praetor.seed=" + SEED);
    }

    private interface Attempt {
        void run() throws MethodException, IOException;
    }

    /** Runs an attempt that may fail, but only with a readable message. */
    private static boolean succeeds(String input, Attempt attempt) {
        try {
            attempt.run();
            return true;
        } catch (MethodException | IOException rejected) {
            assertThat(rejected.getMessage()).as(input).isNotEmpty().doesNotContain("Exception");
            return false;
        } catch (RuntimeException unexpected) {
            return fail(input, unexpected);
        }
    }

    private String mutate(String original) {
        StringBuilder text = new StringBuilder(original);
        for (int count = 1 + random.nextInt(4); count > 0 && !text.isEmpty(); count--) {
            int position = random.nextInt(text.length());
            char character = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
            switch (random.nextInt(4)) {
                case 0 -> text.setCharAt(position, character);
                case 1 -> text.insert(position, character);
                case 2 -> text.delete(position, Math.min(text.length(), position + 1 + random.nextInt(5)));
                default ->
                    text.insert(
                            position, text.substring(position, Math.min(text.length(), position + random.nextInt(20))));
            }
        }
        return text.toString();
    }

    private static AuthMethod jwt() throws MethodException {
        return AuthMethods.of(
                "jwt",
                Map.of(
                        "JWTValidationPubKeys", List.of(SIGNER.pem()),
                        "BoundAudiences", "a",
                        "ClaimMappings", Map.of("sub", "user", "/meta/env/0/a~1b", "env"),
                        "ListClaimMappings", Map.of("groups", "groups")),
                TestTools.create());
    }

    @Test
    void rejectsTamperedTokens() throws MethodException {
        AuthMethod method = jwt();
        String token = SIGNER.token(CLAIMS);
        String signed = token.substring(0, token.lastIndexOf('.'));
        assertThat(succeeds(token, () -> method.login(token))).isTrue();

        for (int round = 0; round < 2_000; round++) {
            String other = mutate(token);
            if (succeeds(other, () -> method.login(other))) {
                assertThat(other.replaceAll("\\s", "")).startsWith(signed + ".");
            }
        }
    }

    @Test
    void handlesArbitrarySignedClaims() throws MethodException {
        AuthMethod method = jwt();
        int accepted = 0;
        for (int round = 0; round < 1_000; round++) {
            String claims = mutate(CLAIMS);
            accepted += succeeds(claims, () -> method.login(SIGNER.token(claims))) ? 1 : 0;
        }
        assertThat(accepted).isBetween(50, 950);
    }

    @Test
    void readsAnySignedRequest() throws MethodException {
        // No endpoint is configured, so nothing is sent.
        AuthMethod method = AuthMethods.of(
                "aws-iam",
                Map.of("BoundIAMPrincipalARNs", "arn:aws:iam::1:user/*", "EnableIAMEntityDetails", true),
                TestTools.create());
        String inner = "{\\\"X-Amz-Date\\\":[\\\"today\\\"]}";
        String headers = "{\"X-Amz-Date\":[\"today\"],\"X-Consul-Iam-Getentity-Method\":[\"POST\"],"
                + "\"X-Consul-Iam-Getentity-Url\":[\"http://127.0.0.1/iam\"],\"X-Consul-Iam-Getentity-Headers\":[\""
                + inner
                + "\"],\"X-Consul-Iam-Getentity-Body\":[\"Action=GetUser&UserName=x\"]}";
        for (int round = 0; round < 5_000; round++) {
            boolean mutateEnvelope = round % 4 == 0;
            String token = "{\"iam_http_request_method\":\"POST\",\"iam_request_url\":\""
                    + encode("http://127.0.0.1/?a=b", mutateEnvelope) + "\",\"iam_request_headers\":\""
                    + encode(headers, mutateEnvelope)
                    + "\",\"iam_request_body\":\"" + encode("Action=GetCallerIdentity&Version=1", mutateEnvelope)
                    + "\"}";
            String input = mutateEnvelope ? mutate(token) : token;
            assertThat(succeeds(input, () -> method.login(input))).isFalse();
        }
    }

    private String encode(String text, boolean unchanged) {
        String chosen = unchanged || random.nextBoolean() ? text : mutate(text);
        return Base64.getEncoder().encodeToString(chosen.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void handlesArbitraryResponses() {
        String keys = "{\"keys\":[" + SIGNER.jwk("a") + "," + Signer.of("ES256").jwk("b") + "]}";
        String response = "HTTP/1.1 200 OK\r\n"
                + "Content-Type: text/xml\r\n"
                + "Transfer-Encoding: chunked\r\n\r\n"
                + "5\r\n"
                + "hello\r\n"
                + "0\r\n\r\n";
        String other = "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello";
        String xml = "<a xmlns=\"urn:b\"><c>d</c><c/><!-- e --></a>";
        for (int round = 0; round < 1_000; round++) {
            String set = mutate(keys);
            succeeds(set, () -> TrustedKey.parseJwks(set.getBytes(StandardCharsets.UTF_8)));
            String message = mutate(round % 2 == 0 ? response : other);
            succeeds(
                    message,
                    () -> WebResponse.read(
                            OpenResponse.read(
                                    new ByteArrayInputStream(message.getBytes(StandardCharsets.UTF_8)),
                                    ResponseLimits.DEFAULT),
                            WebResponse.MAX_BODY_BYTES));
            String document = mutate(xml);
            succeeds(
                    document,
                    () -> XmlElement.parse(document.getBytes(StandardCharsets.UTF_8))
                            .text("c"));
            String url = mutate("http://user@127.0.0.1:80/path?query=%20#fragment");
            succeeds(url, () -> assertThat(MethodUrls.parse(url).port()).isNotNegative());
        }
    }

    @Test
    void readsAnyBindName() {
        for (int round = 0; round < 10_000; round++) {
            String name = mutate("a-${value.user}-$${b}${ value.x }");
            succeeds(name, () -> Interpolation.of(name, Map.of("value.user", "u", "value.x", "")));
        }
    }
}
