package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins with service account tokens, against a local fake API server. The expected messages are Consul's. */
final class KubernetesMethodTest {

    private static final String REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";
    private static final String ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/demo";
    private static final EphemeralCa CA = new EphemeralCa("kubernetes");
    private static final Signer SIGNER = Signer.of("ES256");
    private static final String REVIEWER_TOKEN = SIGNER.token("{'sub':'consul'}");
    private static final String TOKEN = SIGNER.token("{'sub':'demo'}");

    private SmallServer server;

    @BeforeEach
    void start() throws Exception {
        server = SmallServer.start(CA);
        review("'authenticated':true,'user':{'username':'system:serviceaccount:default:demo','uid':'u-1'}");
        account("");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void review(String status) {
        server.respond(
                REVIEWS,
                201,
                "application/json",
                ("{'kind':'TokenReview','apiVersion':'authentication.k8s.io/v1','status':{" + status + "}}")
                        .replace('\'', '"'));
    }

    private void account(String annotations) {
        server.respondJson(
                ACCOUNT,
                ("{'kind':'ServiceAccount','apiVersion':'v1','metadata':{'name':'demo','annotations':{" + annotations
                                + "}}}")
                        .replace('\'', '"'));
    }

    private static AuthMethod method(String host) throws MethodException {
        return method(
                Map.of("Host", host, "CACert", PemText.of(CA.certificate()), "ServiceAccountJWT", REVIEWER_TOKEN));
    }

    private static AuthMethod method(Map<String, @Nullable Object> config) throws MethodException {
        return AuthMethods.of("kubernetes", config, TestTools.create());
    }

    @Test
    void reviewsTheTokenAndFetchesTheServiceAccount() throws MethodException {
        Identity identity = method(server.url()).login(TOKEN);

        assertThat(identity)
                .isEqualTo(new Identity(
                        "default/demo",
                        "",
                        Map.of("serviceaccount", Map.of("namespace", "default", "name", "demo", "uid", "u-1")),
                        Map.of(
                                "serviceaccount.namespace", "default",
                                "serviceaccount.name", "demo",
                                "serviceaccount.uid", "u-1")));
        assertThat(server.requests()).extracting(SmallServer.Received::path).containsExactly(REVIEWS, ACCOUNT);
        assertThat(server.requests())
                .allSatisfy(request ->
                        assertThat(request.headers().getFirst("Authorization")).isEqualTo("Bearer " + REVIEWER_TOKEN));
        assertThat(server.requests().getFirst().body())
                .isEqualTo(
                        "{\"kind\":\"TokenReview\",\"apiVersion\":\"authentication.k8s.io/v1\",\"spec\":{\"token\":\""
                                + TOKEN + "\"}}");
    }

    @Test
    void annotationOverridesTheServiceName() throws MethodException {
        account("'consul.hashicorp.com/service-name':'actual'");

        Identity identity = method(server.url()).login(TOKEN);
        assertThat(identity.projected()).containsEntry("serviceaccount.name", "actual");
        assertThat(identity.subject()).isEqualTo("default/demo");
    }

    @Test
    void treatsHostAndPortAsHttps() throws MethodException {
        String host = server.url().substring("https://".length());

        assertThatCode(() -> method(host).login(TOKEN)).doesNotThrowAnyException();
        assertThatCode(() -> method(host + "/").login(TOKEN)).doesNotThrowAnyException();
        assertThatThrownBy(() -> method(host + "/x"))
                .hasMessage("host must be a URL or a host:port pair: \"" + host + "/x\"");
    }

    @Test
    void keepsThePathOfTheAddress() throws MethodException {
        assertThatThrownBy(() -> method(server.url() + "/base/x/").login(TOKEN))
                .hasMessage(
                        "the server could not find the requested resource (post tokenreviews.authentication.k8s.io)");
        assertThat(server.requests()).extracting(SmallServer.Received::path).containsExactly("/base/x" + REVIEWS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'error':'[invalid bearer token]' | [invalid bearer token]",
                "'authenticated':false            | service account jwt not valid",
                "'user':{'username':'system:serviceaccount:default:demo'} | service account jwt not valid",
                "'authenticated':true             | unexpected username format",
                "'authenticated':true,'user':{'username':'bob'} | unexpected username format",
                "'authenticated':true,'user':{'username':'a:b:c:d'} | username returned is not a service account",
            })
    void rejectsTokensWithoutAServiceAccount(String status, String message) {
        review(status);

        assertThatThrownBy(() -> method(server.url()).login(TOKEN)).hasMessage("lookup failed: " + message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "../x:demo | invalid namespace \"../x\": [may not contain '/']",
                "..:demo   | invalid namespace \"..\": [may not be '..']",
                "a%2fb:x   | invalid namespace \"a%2fb\": [may not contain '%']",
                "x:d?e     | invalid resource name \"d?e\": [may not contain '?']",
                ":         | resource name may not be empty",
            })
    void rejectsPathTraversalInNames(String name, String message) {
        review("'authenticated':true,'user':{'username':'system:serviceaccount:" + name + "'}");

        assertThatThrownBy(() -> method(server.url()).login(TOKEN)).hasMessage("annotation lookup failed: " + message);
        assertThat(server.requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "403 | {'kind':'Status','message':'tokenreviews is forbidden'} | tokenreviews is forbidden",
                "200 | {'kind':'Status','message':'eh'} | eh",
                "403 | x | unknown (post tokenreviews.authentication.k8s.io)",
                "429 | x | the server has received too many requests and has asked us to try again later (post"
                        + " tokenreviews.authentication.k8s.io)",
                "503 | x | the server is currently unable to handle the request (post"
                        + " tokenreviews.authentication.k8s.io)",
                "502 | x | an error on the server (\"unknown\") has prevented the request from succeeding (post"
                        + " tokenreviews.authentication.k8s.io)",
                "200 | x | couldn't get version/kind; json parse error: invalid character 'x' looking for beginning of"
                        + " value",
            })
    void reportsApiServerErrors(int code, String body, String message) {
        server.respond(REVIEWS, code, "application/json", body.replace('\'', '"'));

        assertThatThrownBy(() -> method(server.url()).login(TOKEN)).hasMessage(message);
    }

    @Test
    void reportsAMissingServiceAccount() {
        server.respond(
                ACCOUNT,
                404,
                "application/json",
                "{\"kind\":\"Status\",\"message\":\"serviceaccounts \\\"demo\\\" not found\"}");

        assertThatThrownBy(() -> method(server.url()).login(TOKEN))
                .hasMessage("annotation lookup failed: serviceaccounts \"demo\" not found");
    }

    @Test
    void sendsNothingToAnUntrustedServer() throws Exception {
        try (SmallServer other = SmallServer.start(new EphemeralCa("kubernetes"))) {
            assertThatThrownBy(() -> method(other.url()).login(TOKEN))
                    .hasMessageStartingWith(
                            "Post \"" + other.url() + REVIEWS + "\": tls: failed to verify certificate: "
                                    + "x509: certificate signed by unknown authority");
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void rejectsMalformedTokensWithoutARequest() {
        assertThatThrownBy(() -> method(server.url()).login("x"))
                .hasMessage("failed to parse and validate JWT: "
                        + "go-jose/go-jose: compact JWS format must have three parts");
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void reportsInvalidConfigFields() {
        Map<String, @Nullable Object> config = new HashMap<>();
        assertThatThrownBy(() -> method(config)).hasMessage("Config.Host is required");
        config.put("Host", server.url());
        assertThatThrownBy(() -> method(config)).hasMessage("Config.CACert is required");
        config.put("CACert", "x");
        assertThatThrownBy(() -> method(config))
                .hasMessage(
                        "error parsing kubernetes ca cert: data does not contain any valid RSA or ECDSA certificates");
        config.put("CACert", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
        assertThatThrownBy(() -> method(config))
                .hasMessage("error parsing kubernetes ca cert: x509: malformed certificate");
        config.put("CACert", PemText.of(CA.certificate()));
        assertThatThrownBy(() -> method(config)).hasMessage("Config.ServiceAccountJWT is required");
        config.put("ServiceAccountJWT", "x");
        assertThatThrownBy(() -> method(config))
                .hasMessage("Config.ServiceAccountJWT is not a valid JWT: "
                        + "go-jose/go-jose: compact JWS format must have three parts");
        config.put("MapNamespaces", true);
        assertThatThrownBy(() -> method(config)).hasMessageEndingWith("'' has invalid keys: MapNamespaces");
    }

    @Test
    void exposesFieldsToBindingRules() throws MethodException {
        Identity blank = method(server.url()).emptyIdentity();

        assertThatCode(() -> Bindings.check(
                        new BindingRule(
                                "serviceaccount.namespace == default", "service", "${serviceaccount.name}", null),
                        blank,
                        new FewTemplates()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> Bindings.check(
                        new BindingRule("serviceaccount.x == x", "service", "x", null), blank, new FewTemplates()))
                .hasMessage("invalid Binding Rule: Selector is invalid: Selector \"serviceaccount.x\" is not valid");
    }
}
