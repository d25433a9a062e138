package dev.praetor.envoy.testing;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.rbac.CertificateGuard;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** Applies the security fixes in divergence.md to a listener that was recorded from Consul. */
final class Hardening {
    private Hardening() {}

    static Message listener(Message recorded) {
        boolean inbound = recorded.string("traffic_direction").equals("INBOUND");
        return FilterChains.map(recorded, chain -> chain(chain, inbound))
                .encode("envoy.config.listener.v3.Listener")
                .decode();
    }

    private static Message chain(Message chain, boolean inbound) {
        String stats = chain.messages("filters").getLast().string("typed_config.stat_prefix");
        if (stats.startsWith("terminating_gateway.")) {
            return Message.of("name", "unknown_server_name");
        }
        Message tls = chain.message("transport_socket.typed_config");
        boolean peered = stats.startsWith("mesh_gateway_local_peered.");
        boolean mutual = Boolean.TRUE.equals(tls.get("require_client_certificate"));
        // Consul already normalizes on the standard public listener, unless the mesh config entry turns that off.
        boolean normalize = stats.startsWith("ingress_upstream_") || (mutual && !stats.equals("public_listener"));
        Message hardened = FilterChains.mapHttpManager(
                chain,
                manager -> manager.withIf(normalize, "normalize_path", true)
                        .withIf(peered, "set_current_client_cert_details.subject", null)
                        .withIf(peered, "set_current_client_cert_details.dns", null));
        if (tls.get("common_tls_context.validation_context.custom_validator_config") == null) {
            return hardened;
        }
        Message guard = inbound
                ? CertificateGuard.forService(Recordings.TRUST_DOMAIN)
                : CertificateGuard.forMeshGateway(Recordings.TRUST_DOMAIN);
        return hardened.with("filters", Lists.concat(List.of(guard), hardened.messages("filters")));
    }
}
