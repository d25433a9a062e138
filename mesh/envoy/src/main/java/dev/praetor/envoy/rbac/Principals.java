package dev.praetor.envoy.rbac;

import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.connect.SpiffeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Identifies the sources of intentions by their SPIFFE IDs. */
final class Principals {

    static final String WILDCARD = "*";

    private static final int NAMES_PER_MATCHER = 256;
    private static final Pattern REGEX_SYNTAX = Pattern.compile("[\\\\.+*?()|\\[\\]{}^$]");

    /** The fields before the URI. Envoy escapes a separator in the subject with a backslash. */
    private static final String FORWARDED_PREFIX = "^(?:(?:By|Hash|Cert|Chain|Subject)=[^,;\\\\]*;)+URI=";

    private final String trustDomain;
    private final Map<String, String> peerDomains = new HashMap<>();

    Principals(String trustDomain, List<PeerBundle> peers) {
        this.trustDomain = trustDomain;
        peers.forEach(peer -> peerDomains.put(peer.peer(), peer.trustDomain()));
    }

    /** Returns the trust domain of an intention's source, or empty if it is a peer that the listener does not trust. */
    String domainOf(IntentionRule rule) {
        return rule.sourcePeer().isEmpty() ? trustDomain : peerDomains.getOrDefault(rule.sourcePeer(), "");
    }

    String localDomain() {
        return trustDomain;
    }

    /** Returns the local trust domain and those of the peers. */
    Set<String> domains() {
        Set<String> domains = new TreeSet<>(peerDomains.values());
        domains.add(trustDomain);
        return domains;
    }

    /** Matches a client that presents the source's certificate. */
    Message direct(IntentionRule rule) {
        return authenticated(regex("^" + idPattern(rule) + "$"));
    }

    /**
     * Matches a request whose first forwarded client certificate is the source's. Any client can send that header, so
     * it counts only together with {@link #meshGateway}.
     */
    Message forwarded(IntentionRule rule) {
        return forwarded(idPattern(rule));
    }

    private static Message forwarded(String idPattern) {
        return Message.of("header.name", "x-forwarded-client-cert")
                .with("header.string_match", regex(FORWARDED_PREFIX + idPattern + "(?:(?:,|;DNS=).*)?$"));
    }

    Set<String> peers() {
        return new TreeSet<>(peerDomains.keySet());
    }

    boolean hasPeers() {
        return !peerDomains.isEmpty();
    }

    /**
     * Matches a mesh gateway's request unless it was forwarded for a service of a trusted peer.
     *
     * @param restricted the trust domains whose services must be in the default namespace and partition
     */
    Message unattributedRequest(Set<String> restricted) {
        List<Message> peers = peerDomains.values().stream()
                .sorted()
                .map(domain -> forwarded("spiffe://" + domain
                        + (restricted.contains(domain)
                                ? SpiffeId.Service.CANONICAL_PATH
                                : SpiffeId.Service.ENTERPRISE_PATH)))
                .toList();
        return Logic.PRINCIPALS.except(meshGateway(), peers);
    }

    /** Matches a peer's clients outside the default namespace and partition. */
    Message otherNamespaces(String domain) {
        return Logic.PRINCIPALS.except(
                authenticated(Message.of("prefix", "spiffe://" + domain + "/")),
                List.of(authenticated(Message.of("prefix", "spiffe://" + domain + "/ns/default/"))));
    }

    /** Matches client agents and servers, which get certificates from the same CA as services. */
    Message agent() {
        return authenticated(agentMatcher());
    }

    Message agentMatcher() {
        return regex("^spiffe://[^/]*/agent/.*$");
    }

    Message meshGateway() {
        return authenticated(meshGatewayMatcher());
    }

    /** Returns string matchers for the named services. Each covers many, because Envoy tries them in turn. */
    Stream<Message> serviceMatchers(String domain, List<String> services) {
        return services.stream()
                .map(service -> quote(escaped(service)))
                .gather(Gatherers.windowFixed(NAMES_PER_MATCHER))
                .map(names -> regex("^" + servicePrefix(domain) + "(?:" + String.join("|", names) + ")$"));
    }

    /** Returns string matchers for all services of the default namespace except the named ones. */
    Stream<Message> otherServiceMatchers(String domain, List<String> excluded) {
        return OtherNames.patterns(excluded.stream().map(this::escaped).toList()).stream()
                .map(name -> regex("^" + servicePrefix(domain) + name + "$"));
    }

    /** Returns a string matcher for a peer's services in any namespace and partition. */
    Message peerMatcher(String domain) {
        return regex("^spiffe://" + domain + SpiffeId.Service.ENTERPRISE_PATH + "$");
    }

    Message meshGatewayMatcher() {
        return regex("^spiffe://" + trustDomain + "/gateway/mesh/dc/[^/]+$");
    }

    /** Returns a string matcher for an ID that the CA never issues. */
    Message nobodyMatcher() {
        return Message.of("exact", "spiffe://" + trustDomain + "/none");
    }

    private String idPattern(IntentionRule rule) {
        String service = rule.source().equals(WILDCARD) ? "[^/]+" : quote(escaped(rule.source()));
        return servicePrefix(domainOf(rule)) + service;
    }

    private static String servicePrefix(String domain) {
        return "spiffe://" + domain + "/ns/default/dc/[^/]+/svc/";
    }

    /** Returns a service name as it appears in certificates. */
    private String escaped(String service) {
        int start = new SpiffeId.Service(trustDomain, "dc", "").uri().length();
        return new SpiffeId.Service(trustDomain, "dc", service).uri().substring(start);
    }

    static String quote(String literal) {
        return REGEX_SYNTAX.matcher(literal).replaceAll("\\\\$0");
    }

    private static Message authenticated(Message matcher) {
        return Message.of("authenticated.principal_name", matcher);
    }

    private static Message regex(String pattern) {
        return Message.of("safe_regex.regex", pattern);
    }
}
