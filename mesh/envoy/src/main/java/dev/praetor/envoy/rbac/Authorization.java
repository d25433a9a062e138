package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.input.TrustedPeers;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The intentions of one service, as Envoy enforces them.
 *
 * <p>The first intention that matches a client decides, and within it the first permission that matches the request.
 * RBAC policies have no order, so the filter lists only the exceptions to the default policy, and each of them excludes
 * whatever takes precedence over it.
 */
public final class Authorization {
    private static final String ALLOW = "allow";

    private final List<IntentionRule> rules;
    private final boolean defaultAllow;
    private final Principals principals;
    private final JwtProviders providers;

    /** The JWT condition of each destination's config entry, which all of its sources share. */
    private final Map<String, Optional<Message>> tokens = new HashMap<>();

    /** Whether a peer's service is denied anything, even if that peer's trust bundle has not arrived. */
    private final boolean restrictsPeers;

    /**
     * Prepares the filters of a service.
     *
     * @param intentions highest precedence first
     */
    Authorization(List<IntentionRule> intentions, boolean defaultAllow, Principals principals, JwtProviders providers) {
        Optional<IntentionRule> forPeers = defaultAllow ? wildcardRestriction(intentions) : Optional.empty();
        List<IntentionRule> inherited = forPeers.stream()
                .flatMap(rule -> principals.peers().stream().map(rule::forPeer))
                .toList();
        this.rules = reachable(Lists.concat(intentions, inherited), principals);
        this.defaultAllow = defaultAllow;
        this.principals = principals;
        this.providers = providers;
        this.restrictsPeers = forPeers.isPresent()
                || intentions.stream().anyMatch(rule -> !rule.sourcePeer().isEmpty() && restricts(rule));
        for (IntentionRule rule : rules) {
            tokens.computeIfAbsent(rule.destination(), _ -> providers.condition(rule.jwt(), Logic.PRINCIPALS));
        }
    }

    public static Authorization read(Reader reader, String service) {
        List<IntentionRule> intentions =
                EnforceableIntentions.read(reader, service).rules();
        boolean usesJwt = !JwtProviders.namedBy(intentions).isEmpty();
        return new Authorization(
                intentions,
                reader.get(new Input.DefaultAllow()),
                new Principals(reader.get(new TrustDomain()), TrustedPeers.of(reader, service)),
                usesJwt ? JwtProviders.read(reader) : new JwtProviders(Map.of()));
    }

    /**
     * Returns the local wildcard that replaces default allow for peers. An allow does not extend to peers, so it hides
     * no deny from them, whatever its precedence.
     */
    private static Optional<IntentionRule> wildcardRestriction(List<IntentionRule> intentions) {
        List<IntentionRule> wildcards = intentions.stream()
                .filter(rule ->
                        rule.sourcePeer().isEmpty() && rule.source().equals(Principals.WILDCARD) && restricts(rule))
                .toList();
        return wildcards.stream()
                .filter(rule -> rule.action().equals(Intention.DENY))
                .findFirst()
                .or(() -> wildcards.stream().findFirst());
    }

    /** Drops the intentions that an earlier one hides, and those for peers whose certificates are not trusted. */
    private static List<IntentionRule> reachable(List<IntentionRule> intentions, Principals principals) {
        record Source(String domain, String service) {}
        Map<Source, IntentionRule> bySource = new LinkedHashMap<>();
        for (IntentionRule rule : intentions) {
            String domain = principals.domainOf(rule);
            if (!domain.isEmpty() && !bySource.containsKey(new Source(domain, Principals.WILDCARD))) {
                bySource.putIfAbsent(new Source(domain, rule.source()), rule);
            }
        }
        return List.copyOf(bySource.values());
    }

    /** Returns the filter for TCP. It denies the sources whose intentions can only be checked on HTTP requests. */
    public Message networkFilter() {
        List<Message> exceptions = rules.stream()
                .filter(rule -> defaultAllow == restricts(rule))
                .map(rule -> sources(rule, principals::direct))
                .toList();
        return ListenerOptions.filter(
                "envoy.filters.network.rbac",
                Message.any("envoy.extensions.filters.network.rbac.v3.RBAC")
                        .with("stat_prefix", "connect_authz")
                        .with("rules", rbac(exceptions, unidentified(principals.meshGateway()))));
    }

    /** Returns the filters for HTTP: JWT verification if an intention needs it, then RBAC. */
    public List<Message> httpFilters() {
        List<Message> layer4 = new ArrayList<>();
        Map<String, Message> layer7 =
                new TreeMap<>(unidentified(principals.unattributedRequest(restrictedPeerDomains())));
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
     * Returns string matchers for the SPIFFE IDs that {@link #networkFilter} admits; none if it admits all. The TLS
     * handshake must check them, because the filter runs only when a client sends data, which a reader never has to.
     */
    public List<Message> tcpClients() {
        if (defaultAllow && !restrictsPeers && !principals.hasPeers() && !restrictsLocal(_ -> true)) {
            return List.of();
        }
        List<Message> matchers = new ArrayList<>(
                principals.domains().stream().flatMap(this::tcpServices).toList());
        if (defaultAllow && !deniesAgents() && !principals.hasPeers()) {
            matchers.add(principals.agentMatcher());
        }
        if (defaultAllow && !deniesHiddenCallers()) {
            matchers.add(principals.meshGatewayMatcher());
        }
        // Envoy reads an empty list as "any client".
        return matchers.isEmpty() ? List.of(principals.nobodyMatcher()) : matchers;
    }

    private Stream<Message> tcpServices(String domain) {
        Map<Boolean, List<String>> restricted = rules.stream()
                .filter(rule -> principals.domainOf(rule).equals(domain))
                .collect(Collectors.partitioningBy(
                        Authorization::restricts, Collectors.mapping(IntentionRule::source, Collectors.toList())));
        List<String> allowed = restricted.getOrDefault(false, List.of());
        List<String> denied = restricted.getOrDefault(true, List.of());
        if (defaultAllow && denied.isEmpty() && !domain.equals(principals.localDomain())) {
            return Stream.of(principals.peerMatcher(domain));
        }
        return allowed.contains(Principals.WILDCARD) || (defaultAllow && !denied.contains(Principals.WILDCARD))
                ? principals.otherServiceMatchers(domain, denied)
                : principals.serviceMatchers(domain, allowed);
    }

    /** Returns whether the HTTP filters need the {@code x-forwarded-client-cert} header of a mesh gateway. */
    public boolean readsForwardedCertificate() {
        return principals.hasPeers();
    }

    /**
     * Returns the policy for clients that no intention can name, and that default allow would let past a deny: agents,
     * a peer's other namespaces, and callers that are hidden behind a mesh gateway.
     */
    private Map<String, Message> unidentified(Message hiddenCaller) {
        if (!defaultAllow) {
            return Map.of();
        }
        List<Message> clients = new ArrayList<>();
        if (deniesAgents()) {
            clients.add(principals.agent());
        }
        if (deniesHiddenCallers()) {
            clients.add(hiddenCaller);
        }
        restrictedPeerDomains().forEach(domain -> clients.add(principals.otherNamespaces(domain)));
        return clients.isEmpty() ? Map.of() : Map.of("praetor-unidentified", policy(clients, List.of(Logic.ALWAYS)));
    }

    private boolean deniesAgents() {
        return restrictsLocal(Principals.WILDCARD::equals);
    }

    private boolean deniesHiddenCallers() {
        return deniesAgents() || restrictsPeers || (principals.hasPeers() && restrictsLocal(_ -> true));
    }

    private boolean restrictsLocal(Predicate<String> source) {
        return rules.stream()
                .anyMatch(rule -> rule.sourcePeer().isEmpty() && restricts(rule) && source.test(rule.source()));
    }

    private Set<String> restrictedPeerDomains() {
        return rules.stream()
                .filter(rule -> !rule.sourcePeer().isEmpty() && restricts(rule))
                .map(principals::domainOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean restricts(IntentionRule rule) {
        return !Intentions.admitsConnection(rule.action(), rule.permissions(), rule.jwt());
    }

    private Optional<Message> token(IntentionRule rule) {
        return tokens.getOrDefault(rule.destination(), Optional.empty());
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
        return token(rule).map(token -> logic.and(clients(rule), logic.not(token)));
    }

    /** Returns the requests for which an intention's permissions override the default policy. */
    private List<Message> exceptedRequests(IntentionRule rule) {
        return PermissionOrder.exceptions(rule.permissions().stream()
                .map(permission -> new PermissionOrder.Step(
                        RequestMatchers.of(
                                permission.http(), !permission.action().equals(ALLOW)),
                        exception(permission)))
                .toList());
    }

    private Optional<Message> exception(IntentionPermission permission) {
        boolean allow = permission.action().equals(ALLOW);
        Optional<Message> token = allow ? providers.condition(permission.jwt(), Logic.PERMISSIONS) : Optional.empty();
        if (token.isPresent()) {
            return defaultAllow ? token.map(Logic.PERMISSIONS::not) : token;
        }
        return allow == defaultAllow ? Optional.empty() : Optional.of(Logic.ALWAYS);
    }

    private Message withToken(IntentionRule rule) {
        Message clients = clients(rule);
        return token(rule).map(token -> Logic.PRINCIPALS.and(clients, token)).orElse(clients);
    }

    /**
     * Returns the HTTP clients that an intention decides for. A peer's requests come from a mesh gateway, which
     * forwards the client's certificate. A policy that denies must also match a peer's client that connects directly.
     */
    private Message clients(IntentionRule rule) {
        if (rule.sourcePeer().isEmpty()) {
            return sources(rule, principals::direct);
        }
        Message forwarded = Logic.PRINCIPALS.and(principals.meshGateway(), sources(rule, principals::forwarded));
        return defaultAllow ? Logic.PRINCIPALS.anyOf(List.of(forwarded, sources(rule, principals::direct))) : forwarded;
    }

    /** Only a wildcard overlaps with other sources, and it is the last one of its trust domain. */
    private Message sources(IntentionRule rule, Function<IntentionRule, Message> principal) {
        List<Message> earlier = !rule.source().equals(Principals.WILDCARD)
                ? List.of()
                : rules.stream()
                        .filter(other -> !other.equals(rule)
                                && principals.domainOf(other).equals(principals.domainOf(rule)))
                        .map(principal)
                        .toList();
        return Logic.PRINCIPALS.except(principal.apply(rule), earlier);
    }

    private Message rbac(List<Message> layer4, Map<String, Message> others) {
        Map<String, Message> policies = new TreeMap<>(others);
        if (!layer4.isEmpty()) {
            policies.put("consul-intentions-layer4", policy(layer4, List.of(Logic.ALWAYS)));
        }
        return Message.of("action", defaultAllow ? "DENY" : "ALLOW").with("policies", policies);
    }

    private static Message policy(List<Message> principals, List<Message> permissions) {
        return Message.of("principals", principals).with("permissions", permissions);
    }
}
