package dev.praetor.cli.client;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether ACLs removed entries from a list. Every command that prints a list reports this through {@link #report}.
 *
 * <p>An agent does not deny such a request. It omits what the token cannot read and sets a header, except for anonymous
 * callers. A forgotten token is the most common cause, so the missing header cannot be trusted: it counts only if the
 * request had a token, or the agent added its default token.
 */
public enum AclFiltering {
    NONE,

    /** The caller is anonymous and its permissions are limited, so the agent would not say. */
    POSSIBLE,

    /** The caller is anonymous and may not read what it asked for. Only {@link #ofBackup} finds this out. */
    LIKELY,

    /** The permissions do not cover the whole query. History says only this much, because more would leak changes. */
    RESTRICTED,

    CERTAIN;

    /** The kinds of list, with the permissions that their entries require. */
    public enum Listing {
        CHANGES("changes", "read access to the changed objects"),
        CHECKS("checks", "node:read and service:read"),
        CONFIG_ENTRIES("config entries", "read access to their services or to the mesh"),
        CONFIG_REPORTS("config reports", "service:read and key:read"),
        EVENTS("events", "event:read"),
        INSTANCES("service instances", "node:read and service:read"),
        INTENTIONS("intentions", "read access to the intentions of their services"),
        KEYS("keys", "key:read"),
        MEMBERS("members", "node:read"),
        NODES("nodes", "node:read"),
        PROXIES("proxies", "node:read and service:read"),
        SERVICES("services", "service:read");

        private final String noun;
        private final String permissions;

        Listing(String noun, String permissions) {
            this.noun = noun;
            this.permissions = permissions;
        }
    }

    private static final String ANONYMOUS_SECRET = "anonymous";
    private static final String DEFAULT_POLICY = "x-consul-default-acl-policy";
    private static final int ACLS_DISABLED = 401;

    /** Looking up a token needs a server, while commands such as {@code members} must also work without one. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

    /** Judges a response. Sends another request only for an anonymous caller under the default policy deny. */
    public static AclFiltering of(ConsulClient client, AgentResponse response) {
        if (response.status() != 200 && response.status() != 404) {
            return NONE;
        }
        if (response.isFilteredByAcls()) {
            return CERTAIN;
        }
        if (response.headers().containsKey("x-praetor-restricted")) {
            return RESTRICTED;
        }
        return "deny".equals(response.headers().get(DEFAULT_POLICY)) && isAnonymous(client) ? POSSIBLE : NONE;
    }

    /**
     * Like {@link #of}, but tests an anonymous caller's access with up to three more requests. The default policy in the
     * response is not enough for a backup: it is the agent's, while the servers filter by their own.
     *
     * @param probe reads one entry in the range of the list, which the servers deny instead of filtering
     */
    public static AclFiltering ofBackup(ConsulClient client, AgentResponse response, Target probe)
            throws ClientException {
        if (response.isFilteredByAcls()) {
            return CERTAIN;
        }
        String policy = response.headers().get(DEFAULT_POLICY);
        if (policy == null || hasOwnToken(client)) {
            return NONE;
        }
        int lookup = client.get(ownToken()).status();
        if (lookup == 200 && client.token().isEmpty()) {
            return NONE;
        }
        int access = client.get(probe).status();
        if (lookup == ACLS_DISABLED) {
            // The servers may have ACLs although this agent does not.
            return access == 403 ? LIKELY : NONE;
        }
        if (access != 200 && access != 404) {
            return LIKELY;
        }
        return policy.equals("deny") || anonymousHasRules(client) ? POSSIBLE : NONE;
    }

    private static boolean anonymousHasRules(ConsulClient client) throws ClientException {
        AgentResponse anonymous = client.withToken(ANONYMOUS_SECRET).get(ownToken());
        if (anonymous.status() != 200) {
            return false;
        }
        Map<String, @Nullable Object> token = anonymous.object();
        return Stream.of("Policies", "Roles")
                .anyMatch(links -> !Fields.objects(token.get(links)).isEmpty());
    }

    private static boolean hasOwnToken(ConsulClient client) {
        return !client.token().isEmpty() && !client.token().equals(ANONYMOUS_SECRET);
    }

    /** Returns false if ACLs are disabled, because an agent names its default policy even then. */
    private static boolean isAnonymous(ConsulClient client) {
        if (!client.token().isEmpty()) {
            return !hasOwnToken(client);
        }
        return OptionalRequest.send(LOOKUP_TIMEOUT, () -> Optional.of(client.get(ownToken())))
                .map(lookup -> lookup.status() != 200 && lookup.status() != ACLS_DISABLED)
                .orElse(true);
    }

    /** Without a token, this succeeds only if the agent has a default token. A stale read needs no leader. */
    private static Target ownToken() {
        return new Target("/v1/acl/token/self").with("stale", "");
    }

    /** Warns on standard error if the list may be incomplete, and returns whether it did. */
    public boolean report(Listing listing, Terminal terminal) {
        if (this == NONE) {
            return false;
        }
        String cause = switch (this) {
            case CERTAIN -> "ACLs hide some " + listing.noun + " from this token.";
            case RESTRICTED -> "the query exceeds your permissions, so ACLs may hide " + listing.noun + ".";
            default -> "no ACL token was given, so ACLs may hide " + listing.noun + ".";
        };
        terminal.error()
                .println("Warning: " + cause + " Listing them requires an ACL token with " + listing.permissions
                        + ". Pass one with -token or CONSUL_HTTP_TOKEN"
                        + (this == RESTRICTED ? ", or narrow the query with -kind and -prefix." : "."));
        return true;
    }
}
