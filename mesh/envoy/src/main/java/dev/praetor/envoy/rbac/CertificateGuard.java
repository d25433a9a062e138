package dev.praetor.envoy.rbac;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.connect.SpiffeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Closes connections whose certificate is not exactly one canonical identity, because a peer's CA may sign anything.
 * Envoy verifies only the trust domain of the first URI, while its RBAC principals match any URI or DNS name.
 */
public final class CertificateGuard {
    private static final String URIS = "UriSanInput";
    private static final String DNS_NAMES = "DnsSanInput";

    private CertificateGuard() {}

    /** Returns a network filter that admits services, and the mesh gateways of the local trust domain. */
    public static Message forService(String trustDomain) {
        String gateway = Principals.quote(trustDomain) + "/gateway/mesh/dc/[^/]+";
        return filter(List.of(), "spiffe://(?:[^/]+" + SpiffeId.Service.ENTERPRISE_PATH + "|" + gateway + ")");
    }

    /**
     * Returns a network filter for a mesh gateway that forwards the client's identity in a header. It admits only the
     * services of peers, and only if their names are free of that header's separators.
     */
    public static Message forMeshGateway(String trustDomain) {
        return filter(
                List.of(rule(URIS, "spiffe://" + Principals.quote(trustDomain) + "/.*|.*[,;].*", "DENY")),
                "spiffe://[^/]+" + SpiffeId.Service.ENTERPRISE_PATH);
    }

    /** The first rule that matches decides. Envoy joins the names of each type with commas. */
    private static Message filter(List<Message> denials, String allowedUri) {
        List<Message> rules = new ArrayList<>(denials);
        rules.add(rule(DNS_NAMES, Message.of("contains", "/"), "DENY"));
        rules.add(rule(URIS, "spiffe://[^/]+/ap/default/.*", "DENY"));
        rules.add(rule(URIS, allowedUri, "ALLOW"));
        return ListenerOptions.filter(
                "praetor.filters.network.certificate_guard",
                Message.any("envoy.extensions.filters.network.rbac.v3.RBAC")
                        .with("stat_prefix", "connect_certificate")
                        .with("matcher.matcher_list.matchers", rules)
                        .with("matcher.on_no_match", action("DENY")));
    }

    private static Message rule(String input, String regex, String action) {
        return rule(input, Message.of("safe_regex.regex", regex).with("safe_regex.google_re2", Message.EMPTY), action);
    }

    private static Message rule(String input, Message matcher, String action) {
        Message predicate = Message.of("input.name", input)
                .with("input.typed_config", Message.any("envoy.extensions.matching.common_inputs.ssl.v3." + input))
                .with("value_match", matcher);
        return Message.of("predicate.single_predicate", predicate).with("on_match", action(action));
    }

    private static Message action(String action) {
        return Message.of("action.name", action)
                .with(
                        "action.typed_config",
                        Message.any("envoy.config.rbac.v3.Action")
                                .with("name", "certificate")
                                .with("action", action));
    }
}
