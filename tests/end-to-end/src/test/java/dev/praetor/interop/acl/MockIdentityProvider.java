package dev.praetor.interop.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An OpenID Connect provider on loopback that signs everyone in as one user. It enforces the client secret, the
 * redirect URI and PKCE. Thread-safe.
 */
final class MockIdentityProvider implements AutoCloseable {

    static final String CLIENT_ID = "praetor";
    static final String CLIENT_SECRET = "mock-client-secret";

    private final HttpServer server;
    private final KeyPair keys;

    /** The parameters of each authorization request, by its unredeemed code. */
    private final Map<String, Map<String, String>> grants = new ConcurrentHashMap<>();

    private volatile String group = "ops";

    MockIdentityProvider() throws IOException, GeneralSecurityException {
        keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/.well-known/openid-configuration", exchange -> respond(exchange, 200, """
                    {"issuer": "%1$s", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
                     "jwks_uri": "%1$s/keys", "id_token_signing_alg_values_supported": ["EdDSA"]}
                    """.formatted(url())));
        server.createContext("/keys", this::publishKey);
        server.createContext("/authorize", this::authorize);
        server.createContext("/token", this::redeem);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Sets the user's group for later logins. */
    void group(String name) {
        group = name;
    }

    private void publishKey(HttpExchange exchange) throws IOException {
        byte[] encoded = keys.getPublic().getEncoded();
        String key = base64(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
        respond(exchange, 200, "{\"keys\": [{\"kty\": \"OKP\", \"crv\": \"Ed25519\", \"x\": \"" + key + "\"}]}");
    }

    private void authorize(HttpExchange exchange) throws IOException {
        Map<String, String> request = parameters(exchange.getRequestURI().getRawQuery());
        String code = UUID.randomUUID().toString();
        grants.put(code, request);
        exchange.getResponseHeaders()
                .set("Location", request.get("redirect_uri") + "?code=" + code + "&state=" + request.get("state"));
        respond(exchange, 302, "{}");
    }

    private void redeem(HttpExchange exchange) throws IOException {
        Map<String, String> form =
                parameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String credentials = Base64.getEncoder().encodeToString((CLIENT_ID + ":" + CLIENT_SECRET).getBytes(UTF_8));
        if (!("Basic " + credentials).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            respond(exchange, 401, "{\"error\": \"invalid_client\"}");
            return;
        }
        try {
            Map<String, String> grant = grants.remove(form.getOrDefault("code", ""));
            String challenge = base64(MessageDigest.getInstance("SHA-256")
                    .digest(form.getOrDefault("code_verifier", "").getBytes(UTF_8)));
            if (grant == null
                    || !challenge.equals(grant.get("code_challenge"))
                    || !Objects.equals(grant.get("redirect_uri"), form.get("redirect_uri"))) {
                respond(exchange, 400, "{\"error\": \"invalid_grant\"}");
                return;
            }
            respond(exchange, 200, "{\"id_token\": \"" + idToken(grant.getOrDefault("nonce", "")) + "\"}");
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private String idToken(String nonce) throws GeneralSecurityException {
        String claims =
                """
                   {"iss": "%s", "aud": "%s", "sub": "ada", "email": "ada@example.com", "email_verified": true,
                "groups": ["%s"], "nonce": "%s", "exp": %d}
                """.formatted(url(), CLIENT_ID, group, nonce, Instant.now().getEpochSecond() + 3600);
        String signed = base64("{\"alg\":\"EdDSA\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(keys.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    static Map<String, String> parameters(String query) {
        return Stream.of(query.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
