package dev.praetor.agent.acl;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's tokens (semantics.md 11.6). They come from the configuration and can change at runtime, so callers must
 * not cache them. Thread-safe: reads take no lock, and this object's lock serializes updates and access to the token
 * file.
 */
public final class AgentTokens {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final @Nullable Path dataDirectory;

    @GuardedBy("this")
    private final Map<AgentToken, String> lastConfigured = new EnumMap<>(AgentToken.class);

    private volatile Map<AgentToken, StoredToken> tokensByKind = Map.of();

    private volatile @Nullable TokenFile file;

    private volatile boolean isDefaultSaved;
    private volatile String enrolled = "";
    private volatile boolean enrolledForDns;
    private volatile Runnable changed = () -> {};

    /**
     * A token in use.
     *
     * @param fromApi whether it was set through the API instead of configured
     */
    private record StoredToken(String secret, boolean fromApi) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "StoredToken[fromApi=" + fromApi + "]";
        }
    }

    /**
     * Creates an empty token store.
     *
     * @param dataDirectory where to persist tokens if persistence is enabled; {@code null} for none
     */
    public AgentTokens(@Nullable Path dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /** Sets the listener for token changes, which runs on the updating thread. Call before the first change. */
    public void onChange(Runnable listener) {
        changed = listener;
    }

    /**
     * Loads the configured tokens at startup and on each reload. A token from the API stays until its
     * configured value changes. Persisted tokens take precedence over configured tokens.
     */
    public void load(Settings settings) {
        List<String> before;
        synchronized (this) {
            before = registrationTokens();
            file = settings.get(AclKeys.ENABLE_TOKEN_PERSISTENCE) && dataDirectory != null
                    ? TokenFile.in(dataDirectory)
                    : null;
            Map<AgentToken, String> persisted = file == null ? Map.of() : file.read();
            isDefaultSaved = persisted.containsKey(AgentToken.DEFAULT);
            Map<AgentToken, StoredToken> updated = new EnumMap<>(AgentToken.class);
            for (AgentToken each : AgentToken.values()) {
                String configured = settings.get(key(each));
                String fromApi = persisted.get(each);
                StoredToken current = tokensByKind.get(each);
                boolean isUnchanged = configured.equals(lastConfigured.put(each, configured));
                if (fromApi != null) {
                    updated.put(each, new StoredToken(fromApi, true));
                } else {
                    updated.put(
                            each,
                            current != null && !current.secret().isEmpty() && isUnchanged
                                    ? current
                                    : new StoredToken(configured, false));
                }
                if (fromApi != null && !configured.isEmpty()) {
                    LOG.warn(
                            "\"{}\" token present in both the configuration and persisted token store, using the"
                                    + " persisted token",
                            each.text());
                }
            }
            tokensByKind = updated;
        }
        notifyIfChanged(before);
    }

    /** Returns the tokens used for catalog registrations. */
    private List<String> registrationTokens() {
        return List.of(ofAgent(), ofRegistrations(), ofRequests());
    }

    private void notifyIfChanged(List<String> before) {
        if (!registrationTokens().equals(before)) {
            changed.run();
        }
    }

    private static Key<String> key(AgentToken kind) {
        return switch (kind) {
            case DEFAULT -> AclKeys.DEFAULT_TOKEN;
            case AGENT -> AclKeys.AGENT_TOKEN;
            case RECOVERY -> AclKeys.RECOVERY_TOKEN;
            case REPLICATION -> AclKeys.REPLICATION_TOKEN;
            case REGISTRATION -> AclKeys.REGISTRATION_TOKEN;
            case DNS -> AclKeys.DNS_TOKEN;
        };
    }

    /**
     * Sets a token, and persists it if persistence is enabled.
     *
     * @param secret empty to clear the token
     * @throws IOException if the token could not be persisted; it still takes effect
     */
    public void set(AgentToken kind, String secret) throws IOException {
        IOException failure = null;
        List<String> before;
        synchronized (this) {
            before = registrationTokens();
            Map<AgentToken, StoredToken> updated = new EnumMap<>(AgentToken.class);
            updated.putAll(tokensByKind);
            updated.put(kind, new StoredToken(secret, true));
            tokensByKind = updated;
            try {
                persist(updated);
            } catch (IOException cause) {
                failure = cause;
            }
        }
        notifyIfChanged(before);
        if (failure != null) {
            throw failure;
        }
    }

    /** Sets the token that the servers issued to this agent. It applies unless there is another agent token. */
    public void setEnrolled(String secret) {
        List<String> before;
        synchronized (this) {
            before = registrationTokens();
            enrolled = secret;
        }
        notifyIfChanged(before);
    }

    /** Returns the token that the servers issued to this agent, or an empty string. */
    public String enrolled() {
        return enrolled;
    }

    /** Sets whether the enrolled token applies to DNS queries when there is no DNS token. */
    public void useEnrolledForDns(boolean enabled) {
        enrolledForDns = enabled;
    }

    @GuardedBy("this")
    private void persist(Map<AgentToken, StoredToken> updated) throws IOException {
        TokenFile target = file;
        if (target == null) {
            return;
        }
        Map<AgentToken, String> fromApi = new EnumMap<>(AgentToken.class);
        updated.forEach((each, token) -> {
            if (token.fromApi()) {
                fromApi.put(each, token.secret());
            }
        });
        target.write(fromApi);
        isDefaultSaved = fromApi.containsKey(AgentToken.DEFAULT);
    }

    /** Returns the token that was set for one purpose, or an empty string. Never falls back to another token. */
    public String secret(AgentToken kind) {
        StoredToken token = tokensByKind.get(kind);
        return token == null ? "" : token.secret();
    }

    private String secretOrDefault(AgentToken kind) {
        String configuredSecret = secret(kind);
        return configuredSecret.isEmpty() ? ofRequests() : configuredSecret;
    }

    /** Returns the token for requests that have none. Like the other tokens, it may be empty. */
    public String ofRequests() {
        return secret(AgentToken.DEFAULT);
    }

    /** Returns the default token if a restart would drop it, and otherwise an empty string. */
    public String transientDefault() {
        StoredToken token = tokensByKind.get(AgentToken.DEFAULT);
        return token != null && token.fromApi() && !isDefaultSaved ? token.secret() : "";
    }

    /** Returns the token for the agent's internal operations. */
    public String ofAgent() {
        return secret(AgentToken.AGENT).isEmpty() && !enrolled.isEmpty() ? enrolled : secretOrDefault(AgentToken.AGENT);
    }

    /** Returns the token for configured services and checks that have none. */
    public String ofRegistrations() {
        return secretOrDefault(AgentToken.REGISTRATION);
    }

    /** Returns the token for DNS queries. */
    public String ofDns() {
        return enrolledForDns && secret(AgentToken.DNS).isEmpty() ? enrolled : ofGrpcDns();
    }

    /** Returns the token for DNS queries over gRPC that have none. Other machines can reach that port. */
    public String ofGrpcDns() {
        return secretOrDefault(AgentToken.DNS);
    }

    /** Returns the token for replication from the primary datacenter. */
    public String ofReplication() {
        return secret(AgentToken.REPLICATION);
    }

    /** Returns whether a secret is the recovery token. Takes constant time for secrets of the same length. */
    boolean isRecovery(String secret) {
        String recovery = secret(AgentToken.RECOVERY);
        if (recovery.isEmpty() || secret.length() != recovery.length()) {
            return false;
        }
        int difference = 0;
        for (int i = 0; i < recovery.length(); i++) {
            difference |= secret.charAt(i) ^ recovery.charAt(i);
        }
        return difference == 0;
    }
}
