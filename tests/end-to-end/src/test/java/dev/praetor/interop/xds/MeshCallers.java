package dev.praetor.interop.xds;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.interop.xds.IntentionModel.Caller;
import dev.praetor.interop.xds.IntentionModel.Entrance;
import dev.praetor.interop.xds.IntentionModel.Kind;
import dev.praetor.interop.xds.IntentionModel.Origin;
import dev.praetor.interop.xds.IntentionModel.Request;
import dev.praetor.interop.xds.IntentionModel.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Sends single requests under the identities of a cluster and of its peer. Owned by the test thread. */
final class MeshCallers {
    static final String ALLOWED = "allowed";
    static final String DENIED = "denied";

    private static final byte[] JWT_KEY = "0123456789abcdef0123456789abcdef".getBytes(UTF_8);
    private static final int TIMEOUT_MILLIS = 10_000;

    private final KeyedCluster local;
    private final KeyedCluster peer;
    private final Map<Caller, SSLContext> contexts = new HashMap<>();

    MeshCallers(KeyedCluster local, KeyedCluster peer) {
        this.local = local;
        this.peer = peer;
    }

    /** Returns the config entry that verifies the callers' tokens. */
    static String jwtProvider() {
        String keys = """
            {"keys": [{"kty": "oct", "alg": "HS256", "k": "%s"}]}
            """.formatted(base64(JWT_KEY));
        return """
            {"Kind": "jwt-provider", "Name": "idp", "ClockSkewSeconds": 1, "JSONWebKeySet": {"Local": {"JWKS": "%s"}}}
            """.formatted(Base64.getEncoder().encodeToString(keys.getBytes(UTF_8)));
    }

    Caller generate(Random random, Entrance entrance) {
        if (entrance.kind() == Kind.EDGE) {
            return new Caller(Origin.LOCAL, entrance.name(), List.of(), List.of());
        }
        String name = IntentionModel.pick(random, IntentionModel.NAMES);
        if (entrance.kind() != Kind.AUTHORIZE && random.nextInt(4) == 0) {
            // Envoy can reject a malformed certificate of a trusted CA only once the caller sends data.
            return IntentionModel.pick(
                    random,
                    unusual(name).stream()
                            .filter(caller -> entrance.kind() != Kind.FEED || caller.origin() != Origin.INVALID)
                            .toList());
        }
        boolean usualOrigin = entrance.kind() == Kind.AUTHORIZE || random.nextInt(3) > 0;
        List<String> dnsNames = random.nextBoolean() ? List.of() : List.of("host.example");
        return usualOrigin == (entrance.kind() == Kind.PEERED_HTTP)
                ? new Caller(Origin.PEER, name, List.of(peer.serviceId(name)), dnsNames)
                : new Caller(Origin.LOCAL, name, List.of(local.serviceId(name)), dnsNames);
    }

    /** Returns callers that could be mistaken for a service, or that its intention could miss. */
    private List<Caller> unusual(String name) {
        String id = peer.serviceId(name);
        String other = peer.serviceId("other");
        String escaped = peer.serviceId("%%%X%s".formatted((int) name.charAt(0), name.substring(1)));
        String localRoot = "spiffe://" + local.trustDomain();
        return List.of(
                new Caller(Origin.AGENT, "", List.of(localRoot + "/agent/client/dc/dc1/id/" + name), List.of()),
                new Caller(Origin.PEER, name + ",x", List.of(id + ",x"), List.of()),
                new Caller(Origin.PEER, name + ";DNS=x", List.of(id + ";DNS=x"), List.of()),
                invalid(List.of()),
                invalid(List.of(escaped)),
                invalid(List.of(id.replace("/ns/", "/ap/default/ns/"))),
                invalid(List.of(local.serviceId(name))),
                invalid(List.of(other, local.serviceId(name))),
                invalid(List.of(other), id),
                invalid(List.of(other), "x;URI=" + id),
                invalid(List.of(other), localRoot + "/gateway/mesh/dc/dc1"));
    }

    private static Caller invalid(List<String> uris, String... dnsNames) {
        return new Caller(Origin.INVALID, "", uris, List.of(dnsNames));
    }

    /** Returns {@link #ALLOWED}, {@link #DENIED}, or a description of any other outcome. */
    String send(Entrance entrance, Caller caller, Request request) throws GeneralSecurityException, TlsException {
        if (entrance.kind() == Kind.AUTHORIZE) {
            return authorize(entrance.service(), caller.uris().getFirst());
        }
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), entrance.port())) {
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.setTcpNoDelay(true);
            return exchange(
                    entrance.kind() == Kind.EDGE ? plain : secure(plain, entrance, caller),
                    entrance.kind() == Kind.FEED ? "" : text(request));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private String authorize(String target, String uri) {
        String body = KeyedCluster.json(Map.of("Target", target, "ClientCertURI", uri));
        HttpResponse<String> response = local.node().agent().post("/v1/agent/connect/authorize", body);
        if (response.statusCode() != 200) {
            return response.body();
        }
        return (Boolean) ((Map<?, ?>) JsonTree.parse(response.body().getBytes(UTF_8))).get("Authorized")
                ? ALLOWED
                : DENIED;
    }

    private static String exchange(Socket socket, String request) throws IOException {
        try {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            String status = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
            return switch (status) {
                case "HTTP/1.1 200" -> ALLOWED;
                case "HTTP/1.1 403", "" -> DENIED;
                default -> status;
            };
        } catch (SSLException | SocketException closed) {
            return DENIED;
        }
    }

    private Socket secure(Socket plain, Entrance entrance, Caller caller) throws IOException, TlsException {
        if (!contexts.containsKey(caller)) {
            KeyedCluster issuer = caller.origin() == Origin.LOCAL || caller.origin() == Origin.AGENT ? local : peer;
            contexts.put(
                    caller,
                    TlsContexts.with(
                            caller.uris().isEmpty() ? null : issuer.issue(caller.uris(), caller.dnsNames()),
                            ServerTrust.ofAnyName(
                                    CaCertificates.certificates(local.rootPem().getBytes(UTF_8)))));
        }
        SSLSocket socket = (SSLSocket) contexts.get(caller)
                .getSocketFactory()
                .createSocket(plain, entrance.serverName(), entrance.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(entrance.serverName())));
        socket.setSSLParameters(parameters);
        return socket;
    }

    /**
     * Every request claims to be forwarded for two of the peer's services, which must have no effect. The claims are
     * separate lines, because current Envoy releases match each line of a header on its own.
     */
    private String text(Request request) throws GeneralSecurityException {
        return request.method() + " " + request.spelling() + " HTTP/1.1\r\nHost: app\r\n"
                + "x-forwarded-client-cert: Hash=1;URI=" + peer.serviceId("web") + "\r\n"
                + "x-forwarded-client-cert: Hash=2;URI=" + peer.serviceId("axb") + "\r\n"
                + (request.debugHeader() ? "x-debug: 1\r\n" : "")
                + (request.token() == Token.NONE ? "" : "Authorization: Bearer " + jwt(request.token()) + "\r\n")
                + "\r\n";
    }

    private static String jwt(Token token) throws GeneralSecurityException {
        long expiry = Instant.now().getEpochSecond() + (token == Token.EXPIRED ? -20 : 3600);
        String signed = Stream.of(Map.of("alg", "HS256"), Map.of("iss", "idp", "role", token.name(), "exp", expiry))
                .map(part -> base64(KeyedCluster.json(part).getBytes(UTF_8)))
                .collect(Collectors.joining("."));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(JWT_KEY, mac.getAlgorithm()));
        return signed + "." + base64(mac.doFinal(signed.getBytes(UTF_8)));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
