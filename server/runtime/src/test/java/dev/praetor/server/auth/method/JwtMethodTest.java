package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.Signature;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Token verification with static keys. The expected messages and outcomes are Consul's. */
@Tag("slow")
final class JwtMethodTest {

    private static final long NOW = TestTools.NOW;
    private static final Signer SIGNER = Signer.of("RS256");
    private static final Signer UNTRUSTED_SIGNER = Signer.of("RS256");

    private static AuthMethod method(Map<String, @Nullable Object> extraConfig) throws MethodException {
        Map<String, @Nullable Object> config = new HashMap<>(extraConfig);
        config.putIfAbsent("JWTValidationPubKeys", List.of(SIGNER.pem()));
        return AuthMethods.of("jwt", config, TestTools.create());
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = JwtMethodTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String token(String claims) {
        return SIGNER.token(claims.replace("NOW", Long.toString(NOW)));
    }

    @Test
    void matchesConsulOnTheTranscriptTokens() throws Exception {
        AuthMethod method = method(Map.of(
                "JWTValidationPubKeys", List.of(resource("issuer.pem")),
                "BoundIssuer", "golden-issuer",
                "BoundAudiences", List.of("consul"),
                "ClaimMappings", Map.of("sub", "user", "team", "team", "/meta/env", "env"),
                "ListClaimMappings", Map.of("groups", "groups")));
        List<String> lines = resource("tokens.txt").lines().toList();

        assertThat(lines).hasSizeGreaterThan(8);
        for (String line : lines) {
            String[] tokenAndError = line.split(" \\| ?", 2);
            if (tokenAndError[1].isEmpty()) {
                assertThat(method.login(tokenAndError[0]).projected()).containsEntry("value.env", "prod");
            } else {
                assertThatThrownBy(() -> method.login(tokenAndError[0])).hasMessage(tokenAndError[1]);
            }
        }
        assertThat(method.login(lines.getFirst().replaceFirst(" .*", "")))
                .isEqualTo(new Identity(
                        "alice",
                        "",
                        Map.of(
                                "value",
                                Map.of("user", "alice", "team", "red", "env", "prod"),
                                "list",
                                Map.of("groups", List.of("ops", "dev"))),
                        Map.of("value.user", "alice", "value.team", "red", "value.env", "prod")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"})
    void verifiesEveryPublicKeyAlgorithm(String algorithm) throws MethodException {
        boolean rsa = !algorithm.startsWith("E");
        Signer signer = rsa ? new Signer(algorithm, SIGNER.keys()) : Signer.of(algorithm);
        Signer untrusted = rsa ? new Signer(algorithm, UNTRUSTED_SIGNER.keys()) : Signer.of(algorithm);
        AuthMethod method =
                method(Map.of("JWTValidationPubKeys", List.of(Signer.of("ES256").pem(), signer.pem())));

        assertThatCode(() -> method.login(signer.token("{'exp':" + (NOW + 10) + "}")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> method.login(untrusted.token("{'exp':" + (NOW + 10) + "}")))
                .hasMessage("no known key successfully validated the token signature");
    }

    @Test
    void ignoresWhitespaceInTokens() throws MethodException {
        String token = token("{'exp':NOW}");

        assertThatCode(() -> method(Map.of()).login(" " + token.substring(0, 9) + "\n" + token.substring(9) + "\r\n"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'exp':NOW,'iat':NOW}          | ~~",
                "{'iat':NOW,'exp':null}         | ~~",
                "{'exp':1767225550}             | ~~", // 50 seconds ago
                "{'exp':1767225530}             | token is expired (exp)",
                "{'nbf':1767225650}             | ~~", // in 50 seconds
                "{'nbf':1767225670}             | token not valid yet (nbf)",
                "{'iat':1767225400}             | ~~", // 200 seconds ago: valid for 150, plus 60 of clock skew
                "{'iat':1767225380}             | token is expired (exp)",
                "{'nbf':1767225380}             | token is expired (exp)",
                "{'exp':1767225800}             | ~~", // in 200 seconds: valid from 150 seconds before that
                "{'exp':1767225830}             | token not valid yet (nbf)",
                "{'exp':1e10}                   | token not valid yet (nbf)",
                "{'exp':1e300}                  | token is expired (exp)",
                "{'exp':-5}                     | token is expired (exp)",
                "{'exp':1767229600,'iat':1767226200} | token not valid yet (nbf)",
            })
    void allowsClockSkew(String claims, String error) throws MethodException {
        AuthMethod method = method(Map.of());
        if (error.isEmpty()) {
            assertThatCode(() -> method.login(token(claims))).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> method.login(token(claims)))
                    .hasMessage("error validating claims: go-jose/go-jose/jwt: validation failed, " + error);
        }
    }

    @Test
    void appliesConfiguredLeeways() throws MethodException {
        long second = 1_000_000_000L;
        AuthMethod strict =
                method(Map.of("ClockSkewLeeway", -1, "ExpirationLeeway", -1, "NotBeforeLeeway", 10 * second));
        AuthMethod lax = method(Map.of("ClockSkewLeeway", 100 * second, "ExpirationLeeway", 1000 * second));

        assertThatThrownBy(() -> strict.login(token("{'exp':1767225599}"))).hasMessageEndingWith("(exp)");
        assertThatThrownBy(() -> strict.login(token("{'iat':1767225599}"))).hasMessageEndingWith("(exp)");
        assertThatThrownBy(() -> strict.login(token("{'exp':1767225611}"))).hasMessageEndingWith("(nbf)");
        assertThatCode(() -> strict.login(token("{'exp':1767225610}"))).doesNotThrowAnyException();
        assertThatCode(() -> lax.login(token("{'exp':1767225500}"))).doesNotThrowAnyException();
        assertThatCode(() -> lax.login(token("{'iat':1767224510}"))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{}              | no issue time, notbefore, or expiration time encoded in token",
                "null            | no issue time, notbefore, or expiration time encoded in token",
                "xx              | no known key successfully validated the token signature",
                "[]              | no known key successfully validated the token signature",
                "{'exp':'x'}     | no known key successfully validated the token signature",
                "{'aud':1}       | no known key successfully validated the token signature",
                "{'sub':5}       | no known key successfully validated the token signature",
                "{'exp':NOW,'aud':'x'} | error validating claims: audience claim found in JWT but no audiences are"
                        + " bound",
                "{'exp':1767229600,'nbf':1,'iat':1767226200} | error validating claims: go-jose/go-jose/jwt:"
                        + " validation field, token issued in the future (iat)",
                "{'exp':NOW,'n':[1]} | error converting claim 'n' to string from unknown type []interface {}",
                "{'exp':NOW,'n':{}}  | error converting claim 'n' to string from unknown type map[string]interface {}",
                "{'exp':NOW,'g':{'a':1}} | \"g\" list claim could not be converted to string list",
                "{'exp':NOW,'g':['x',{'b':[1,'x',null,true,2.5],'a':1}]} | value map[a:1 b:[1 x <nil> true 2.5]] in"
                        + " \"g\" list claim could not be parsed as string",
                "{'exp':NOW,'g':[null]} | value <nil> in \"g\" list claim could not be parsed as string",
            })
    void rejectsInvalidClaimsWithConsulsMessages(String claims, String text) throws MethodException {
        AuthMethod method = method(Map.of("ClaimMappings", Map.of("n", "n"), "ListClaimMappings", Map.of("g", "g")));

        assertThatThrownBy(() -> method.login(token(claims))).hasMessage(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "a.b           | go-jose/go-jose: compact JWS format must have three parts",
                "a.b.c.d       | go-jose/go-jose: compact JWS format must have three parts",
                "a?b.e30.e30   | illegal base64 data at input byte 1",
                "a.b.c         | illegal base64 data at input byte 0",
                "eHg.e30.e30   | invalid character 'x' looking for beginning of value",
                "W10.e30.e30   | json: cannot unmarshal array into Go value of type jose.rawHeader",
            })
    void rejectsMalformedTokens(String token, String text) throws MethodException {
        AuthMethod method = method(Map.of());

        assertThatThrownBy(() -> method.login(token)).hasMessage("error parsing token: " + text);
    }

    @ParameterizedTest
    @CsvSource({
        "5, 5",
        "1.9, 1",
        "-1.9, -1",
        "1e3, 1000",
        "1e20, -9223372036854775808",
        "true, true",
        "'''x''', x",
        "null, ''"
    })
    void convertsClaimsToStrings(String json, String text) throws MethodException {
        AuthMethod method = method(Map.of("ClaimMappings", Map.of("n", "name", "/l/0/a~1b", "deep")));

        Map<String, String> projected = method.login(token("{'exp':NOW,'n':" + json + ",'l':[{'a/b':" + json + "}]}"))
                .projected();

        assertThat(projected).isEqualTo(Map.of("value.name", text, "value.deep", text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'sub':'u1','email':'a@b.c','email_verified':true   | u1        | a@b.c
        'sub':'u1','email':'a@b.c','email_verified':'true' | u1        | a@b.c
        'sub':'u1','email':'a@b.c','email_verified':false  | u1        | ``
        'sub':'u1','email':'a@b.c'                         | u1        | ``
        'n':'x'                                            | {"n":"x"} | ``
        """)
    void identifiesTheHolderByVerifiedClaims(String claims, String subject, String email) throws MethodException {
        AuthMethod method = method(Map.of("ClaimMappings", Map.of("n", "n")));

        assertThat(method.login(token("{'exp':NOW," + claims + "}")))
                .extracting(Identity::subject, Identity::email)
                .containsExactly(subject, email);
    }

    @Test
    void longSubjectsStayDistinct() throws MethodException {
        AuthMethod method = method(Map.of());
        String claims = "{'exp':NOW,'sub':'" + "x".repeat(5000);

        assertThat(method.login(token(claims + "a'}")).subject())
                .hasSizeLessThan(400)
                .isNotEqualTo(method.login(token(claims + "b'}")).subject());
    }

    @Test
    void omitsMissingClaims() throws MethodException {
        AuthMethod method = method(Map.of("ClaimMappings", Map.of("n", "n"), "ListClaimMappings", Map.of("g", "g")));

        assertThat(method.login(token("{'exp':NOW,'g':'one'}")))
                .isEqualTo(new Identity(
                        "{}",
                        "",
                        Map.of("value", Map.of(), "list", Map.of("g", List.of("one"))),
                        Map.of("value.n", "")));
        assertThat(method.emptyIdentity())
                .isEqualTo(new Identity(
                        "",
                        "",
                        Map.of("value", Map.of("n", ""), "list", Map.of("g", List.of())),
                        Map.of("value.n", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'alg':'RS256','crit':['b64'],'b64':false}", "{'alg':'RS256','crit':['x'],'x':1}"})
    void rejectsCriticalExtensions(String header) throws Exception {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        String signed = encoder.encodeToString(header.replace('\'', '"').getBytes(StandardCharsets.UTF_8)) + "."
                + encoder.encodeToString(("{\"exp\":" + NOW + "}").getBytes(StandardCharsets.UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(SIGNER.keys().getPrivate());
        signature.update(signed.getBytes(StandardCharsets.UTF_8));
        String token = signed + "." + encoder.encodeToString(signature.sign());

        assertThatThrownBy(() -> method(Map.of()).login(token))
                .hasMessage("no known key successfully validated the token signature");
    }
}
