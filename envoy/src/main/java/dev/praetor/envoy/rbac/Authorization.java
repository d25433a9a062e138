package dev.praetor.envoy.rbac;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.connect.SpiffeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The intentions of one service, as Envoy enforces them.
 *
 * <p>The first intention that matches a client decides, and within it the first permission that matches the request.
 * RBAC policies have no order, so the filter lists only the exceptions to the default policy, and each of them excludes
 * whatever takes precedence over it.
 */
public final class Authorization {
    private static final String WILDCARD = "*";
    private static final String ALLOW = "allow";
    private static final Pattern REGEX_SYNTAX = Pattern.compile("[\\\\.+*?()|\\[\\]{}^$]");

    private final List<IntentionRule> rules;
    private final boolean defaultAllow;
    private final String trustDomain;
    private final JwtProviders providers;

    /**
     * Prepares the filters of a service.
     *
     * @param intentions highest precedence first
     */
    Authorization(List<IntentionRule> intentions, boolean defaultAllow, String trustDomain, JwtProviders providers) {
        this.rules = reachable(intentions);
        this.defaultAllow = defaultAllow;
        this.trustDomain = trustDomain;
        this.providers = providers;
    }

    public static Authorization read(Reader reader, String service) {
        List<IntentionRule> intentions = reader.get(new Input.Intentions(service));
        boolean usesJwt = !JwtProviders.namedBy(intentions).isEmpty();
        return new Authorization(
                intentions,
                reader.get(new Input.DefaultAllow()),
                reader.get(new TrustDomain()),
                usesJwt ? JwtProviders.read(reader) : new JwtProviders(Map.of()));
    }

    /** Drops the intentions that an earlier one hides, and those for peers, whose certificates are not trusted. */
    private static List<IntentionRule> reachable(List<IntentionRule> intentions) {
        Map<String, IntentionRule> bySource = new LinkedHashMap<>();
        for (IntentionRule rule : intentions) {
            if (rule.sourcePeer().isEmpty() && !bySource.containsKey(WILDCARD)) {
                bySource.putIfAbsent(rule.source(), rule);
            }
        }
        return List.copyOf(bySource.values());
    }

    /** Returns the filter for TCP. It denies the sources whose intentions can only be checked on HTTP requests. */
    public Message networkFilter() {
        List<Message> exceptions = rules.stream()
                .filter(rule -> defaultAllow != (allowsAllRequests(rule) && !JwtProviders.isRequired(rule.jwt())))
                .map(this::clients)
                .toList();
        return ListenerOptions.filter(
                "envoy.filters.network.rbac",
                Message.any("envoy.extensions.filters.network.rbac.v3.RBAC")
                        .with("stat_prefix", "connect_authz")
                        .with("rules", rbac(exceptions, Map.of())));
    }

    /** Returns the filters for HTTP: JWT verification if an intention needs it, then RBAC. */
    public List<Message> httpFilters() {
        List<Message> layer4 = new ArrayList<>();
        Map<String, Message> layer7 = new TreeMap<>();
        int position = 0;
        for (IntentionRule rule : rules) {
            Optional<Message> clients = exceptedClients(rule);
            clients.ifPresent(layer4::add);
            List<Message> requests = exceptedRequests(rule);
            if (!requests.isEmpty()) {
                Message principal = defaultAllow ? clients(rule) : withToken(rule);
                layer7.put("consul-intentions-layer7-" + position, policy(List.of(principal), requests));
            }
            if (clients.isPresent() || !requests.isEmpty()) {
                position++;
            }
        }
        Message filter = ListenerOptions.filter(
                "envoy.filters.http.rbac",
                Message.any("envoy.extensions.filters.http.rbac.v3.RBAC").with("rules", rbac(layer4, layer7)));
        return Stream.concat(providers.filter(rules).stream(), Stream.of(filter))
                .toList();
    }

    /**
     * Returns string matchers for the SPIFFE IDs that the filters might allow; none if the default policy allows all.
     * They cannot express exceptions to a wildcard, so the filters are still needed.
     */
    public List<Message> possibleClients() {
        if (defaultAllow) {
            return List.of();
        }
        List<Message> matchers = rules.stream()
                .filter(rule -> allowsAllRequests(rule)
                        || rule.permissions().stream().anyMatch(p -> p.action().equals(ALLOW)))
                .map(this::spiffeIdMatcher)
                .toList();
        // Envoy reads an empty list as "any client", so name an ID that the CA never issues.
        return matchers.isEmpty() ? List.of(Message.of("exact", "spiffe://" + trustDomain + "/none")) : matchers;
    }

    private static boolean allowsAllRequests(IntentionRule rule) {
        return rule.permissions().isEmpty() && rule.action().equals(ALLOW);
    }

    /** Returns the clients for which an intention overrides the default policy, whatever they request. */
    private Optional<Message> exceptedClients(IntentionRule rule) {
        if (!defaultAllow) {
            return allowsAllRequests(rule) ? Optional.of(withToken(rule)) : Optional.empty();
        }
        if (rule.permissions().isEmpty() && !allowsAllRequests(rule)) {
            return Optional.of(clients(rule));
        }
        Logic logic = Logic.PRINCIPALS;
        return providers.condition(rule.jwt(), logic).map(token -> logic.and(clients(rule), logic.not(token)));
    }

    /** Returns the requests for which an intention's permissions override the default policy. */
    private List<Message> exceptedRequests(IntentionRule rule) {
        Logic logic = Logic.PERMISSIONS;
        List<Message> exceptions = new ArrayList<>();
        List<Message> earlier = new ArrayList<>();
        for (IntentionPermission permission : rule.permissions()) {
            Message matcher = RequestMatchers.of(permission.http());
            boolean allow = permission.action().equals(ALLOW);
            Optional<Message> token = allow ? providers.condition(permission.jwt(), logic) : Optional.empty();
            if (token.isPresent()) {
                exceptions.add(
                        logic.and(logic.except(matcher, earlier), defaultAllow ? logic.not(token.get()) : token.get()));
            } else if (allow != defaultAllow) {
                exceptions.add(logic.except(matcher, earlier));
            }
            earlier.add(matcher);
        }
        return exceptions;
    }

    private Message withToken(IntentionRule rule) {
        Message clients = clients(rule);
        return providers
                .condition(rule.jwt(), Logic.PRINCIPALS)
                .map(token -> Logic.PRINCIPALS.and(clients, token))
                .orElse(clients);
    }

    /** Returns the clients that an intention decides for. Only the wildcard, which is last, overlaps with others. */
    private Message clients(IntentionRule rule) {
        List<IntentionRule> earlier = rule.source().equals(WILDCARD) ? rules.subList(0, rules.size() - 1) : List.of();
        return Logic.PRINCIPALS.except(
                principal(rule), earlier.stream().map(this::principal).toList());
    }

    private Message principal(IntentionRule rule) {
        return Message.of("authenticated.principal_name", spiffeIdMatcher(rule));
    }

    private Message spiffeIdMatcher(IntentionRule rule) {
        String service = rule.source().equals(WILDCARD) ? "[^/]+" : namePattern(rule.source());
        return Message.of("safe_regex.regex", "^spiffe://" + trustDomain + "/ns/default/dc/[^/]+/svc/" + service + "$");
    }

    /** Returns a regular expression for exactly one service name, as it appears in certificates. */
    private String namePattern(String service) {
        int start = new SpiffeId.Service(trustDomain, "dc", "").uri().length();
        String escaped = new SpiffeId.Service(trustDomain, "dc", service).uri().substring(start);
        return REGEX_SYNTAX.matcher(escaped).replaceAll("\\\\$0");
    }

    private Message rbac(List<Message> layer4, Map<String, Message> layer7) {
        Map<String, Message> policies = new TreeMap<>(layer7);
        if (!layer4.isEmpty()) {
            policies.put("consul-intentions-layer4", policy(layer4, List.of(Logic.ALWAYS)));
        }
        return Message.of("action", defaultAllow ? "DENY" : "ALLOW").with("policies", policies);
    }

    private static Message policy(List<Message> principals, List<Message> permissions) {
        return Message.of("principals", principals).with("permissions", permissions);
    }
}
