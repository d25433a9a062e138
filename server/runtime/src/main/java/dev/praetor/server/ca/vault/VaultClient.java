package dev.praetor.server.ca.vault;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Timers;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.AwsSigner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls Vault's HTTP API, and keeps its token valid. Blocking and thread-safe. */
final class VaultClient {

    /** Runs each blocking task on its own virtual thread. */
    static final Executor THREADS = task -> Thread.ofVirtual().name("vault").start(task);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.connect.ca.vault");
    private static final Duration MIN_RENEWAL_DELAY = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int FORBIDDEN = 403;

    private final VaultSettings settings;
    private final Timers timers;
    private final AwsSigner awsSigner;

    /** Held while connecting or logging in, so that concurrent calls share the result. */
    private final ReentrantLock loginLock = new ReentrantLock();

    private volatile @Nullable Session session;

    @GuardedBy("this")
    private Timers.@Nullable Timeout renewal;

    @GuardedBy("this")
    private boolean closed;

    /** Not a record, so that it never prints its token. */
    private static final class Session {
        final WebClient web;
        final String token;

        Session(WebClient web, String token) {
            this.web = web;
            this.token = token;
        }
    }

    VaultClient(VaultSettings settings, Timers timers, AwsSigner awsSigner) {
        this.settings = settings;
        this.timers = timers;
        this.awsSigner = awsSigner;
    }

    /**
     * Sends a request. With an auth method, an invalid token is replaced once.
     *
     * @param path the API path, without {@code /v1/}
     * @param body the JSON object to send, if any
     */
    VaultResponse call(String method, String namespace, String path, @Nullable Map<String, ?> body) throws IOException {
        Session current = session(null);
        VaultResponse response = send(current, method, namespace, path, body);
        // Vault also returns 403 if a policy denies the path. A needless login may use up a single-use secret.
        return response.code() == FORBIDDEN
                        && settings.auth() != null
                        && lookUp(current).code() == FORBIDDEN
                ? send(session(current), method, namespace, path, body)
                : response;
    }

    /** Sends a request that the token's policy may deny, and returns null if it fails. Never replaces the token. */
    @Nullable
    VaultResponse attempt(String method, String namespace, String path, @Nullable Map<String, ?> body) {
        try {
            return send(session(null), method, namespace, path, body).requireSuccess();
        } catch (IOException failure) {
            LOG.atDebug().addKeyValue("error", failure.getMessage()).log("skipped an optional Vault request");
            return null;
        }
    }

    private VaultResponse lookUp(Session token) throws IOException {
        return send(token, "GET", settings.namespace(), "auth/token/lookup-self", null);
    }

    /** Returns the session, or a new one if there is none or it is the rejected one. */
    private Session session(@Nullable Session rejected) throws IOException {
        loginLock.lock();
        try {
            Session current = session;
            if (current == null || current.equals(rejected)) {
                current = login();
                session = current;
            }
            return current;
        } finally {
            loginLock.unlock();
        }
    }

    private Session login() throws IOException {
        VaultAuth auth = settings.auth();
        SSLSocketFactory tls = settings.address().startsWith("https://") ? VaultTls.sockets(settings.tls()) : null;
        WebClient web = new WebClient(
                timers,
                ProxySettings.of(System.getenv()),
                SharedTls.of(tls, settings.tls().serverName()));
        if (auth == null) {
            Session fixed = new Session(web, settings.token());
            VaultResponse token = lookUp(fixed).requireSuccess();
            if (Boolean.TRUE.equals(token.find("data", "renewable"))) {
                scheduleRenewal(token.seconds("data", "ttl").dividedBy(2));
            }
            return fixed;
        }
        VaultAuth.LoginData data = auth.loginData(awsSigner);
        VaultResponse granted = send(new Session(web, ""), "PUT", settings.namespace(), auth.loginPath(), data.fields())
                .requireSuccess(data.secrets());
        if (Boolean.TRUE.equals(granted.find("auth", "renewable"))) {
            scheduleRenewal(granted.seconds("auth", "lease_duration").dividedBy(2));
        }
        return new Session(web, granted.text("auth", "client_token"));
    }

    private VaultResponse send(Session via, String method, String namespace, String path, @Nullable Map<String, ?> body)
            throws IOException {
        Map<String, List<String>> headers = new HashMap<>(Map.of("X-Vault-Request", List.of("true")));
        if (!via.token.isEmpty()) {
            headers.put("X-Vault-Token", List.of(via.token));
        }
        if (!namespace.isEmpty()) {
            headers.put("X-Vault-Namespace", List.of(namespace));
        }
        String json = body == null ? "" : new String(JsonWriter.encode(body, Codecs.ANY), StandardCharsets.UTF_8);
        WebResponse response = via.web.call(method, settings.address() + "/v1/" + path, headers, json);
        // A standby node may redirect to the active one. The token never leaves TLS.
        String location = response.header("location");
        if (response.code() == TEMPORARY_REDIRECT
                && (location.startsWith("https://") || settings.address().startsWith("http://"))) {
            response = via.web.call(method, location, headers, json);
        }
        return new VaultResponse(method + " /v1/" + path, response.code(), response.text());
    }

    private synchronized void scheduleRenewal(Duration delay) {
        if (renewal != null) {
            renewal.cancel();
        }
        Duration bounded = Collections.max(List.of(delay, MIN_RENEWAL_DELAY));
        renewal = closed ? null : timers.schedule(bounded, () -> THREADS.execute(this::renew));
    }

    /**
     * Near the token's maximum lifetime, leases get shorter until Vault rejects the token and the call logs in again.
     */
    private void renew() {
        try {
            VaultResponse renewed = call("PUT", settings.namespace(), "auth/token/renew-self", Map.of())
                    .requireSuccess();
            scheduleRenewal(renewed.seconds("auth", "lease_duration").dividedBy(2));
        } catch (IOException | RpcException failure) {
            LOG.atError().addKeyValue("error", failure.getMessage()).log("failed to renew the Vault token");
            scheduleRenewal(RETRY_DELAY);
        }
    }

    /** Stops renewing the token. Calls still work until it expires. */
    synchronized void close() {
        closed = true;
        if (renewal != null) {
            renewal.cancel();
        }
    }
}
