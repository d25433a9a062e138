package dev.praetor.envoy.rbac;

import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.connect.SpiffeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Identifies the sources of intentions by their SPIFFE IDs. */
final class Principals {

    static final String WILDCARD = "*";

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

    /** Matches a client that presents the source's certificate. */
    Message direct(IntentionRule rule) {
        return authenticated(idMatcher(rule));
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
        return authenticated(regex("^spiffe://[^/]*/agent/.*$"));
    }

    Message meshGateway() {
        return authenticated(meshGatewayMatcher());
    }

    Message idMatcher(IntentionRule rule) {
        return regex("^" + idPattern(rule) + "$");
    }

    Message meshGatewayMatcher() {
        return regex("^spiffe://" + trustDomain + "/gateway/mesh/dc/[^/]+$");
    }

    /** Returns a string matcher for an ID that the CA never issues. */
    Message nobodyMatcher() {
        return Message.of("exact", "spiffe://" + trustDomain + "/none");
    }

    private String idPattern(IntentionRule rule) {
        String service = rule.source().equals(WILDCARD) ? "[^/]+" : namePattern(rule.source());
        return "spiffe://" + domainOf(rule) + "/ns/default/dc/[^/]+/svc/" + service;
    }

    /** Returns a regular expression for exactly one service name, as it appears in certificates. */
    private String namePattern(String service) {
        int start = new SpiffeId.Service(trustDomain, "dc", "").uri().length();
        String escaped = new SpiffeId.Service(trustDomain, "dc", service).uri().substring(start);
        return quote(escaped);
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
