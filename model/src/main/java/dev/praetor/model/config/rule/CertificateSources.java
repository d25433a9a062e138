package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.gateway.GatewayTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;

/**
 * Validates the SDS settings of an ingress gateway. A service inherits unset fields from its listener, and then from
 * the gateway.
 */
final class CertificateSources {

    private static final GatewayTLSSDSConfig NONE = new GatewayTLSSDSConfig("", "");

    private CertificateSources() {}

    static void require(GatewayTLSConfig gatewayTls, IngressListener listener, IngressService service) {
        GatewayTLSSDSConfig gateway = gatewayTls.sds() == null ? NONE : gatewayTls.sds();
        GatewayTLSSDSConfig port = listener.tls() == null || listener.tls().sds() == null
                ? NONE
                : listener.tls().sds();
        GatewayTLSSDSConfig own = service.tls() == null || service.tls().sds() == null
                ? NONE
                : service.tls().sds();
        boolean gatewayCluster = !gateway.clusterName().isEmpty();
        boolean portCluster = !port.clusterName().isEmpty();
        boolean portResource = !port.certResource().isEmpty();
        String place = "listener on port " + listener.port() + ")";
        EntryValidation.require(
                gatewayCluster || gateway.certResource().isEmpty(),
                "TLS.SDS.ClusterName is required if CertResource is set");
        EntryValidation.require(
                !gatewayCluster || !gateway.certResource().isEmpty() || portResource,
                "TLS.SDS.CertResource is required if ClusterName is set for gateway (" + place);
        EntryValidation.require(
                !portCluster || portResource,
                "TLS.SDS.CertResource is required if ClusterName is set for listener (" + place);
        EntryValidation.require(
                !portResource || portCluster || gatewayCluster,
                "TLS.SDS.ClusterName is required if CertResource is set (" + place);
        if (own.certResource().isEmpty()) {
            return;
        }
        String at = " (service " + GoQuote.quote(service.name()) + " on " + place;
        EntryValidation.require(
                !EntryValidation.list(service.hosts()).isEmpty(),
                "A service specifying TLS.SDS.CertResource must have at least one item in Hosts" + at);
        EntryValidation.require(
                !own.clusterName().isEmpty() || portCluster || gatewayCluster,
                "TLS.SDS.ClusterName is required if CertResource is set" + at);
    }
}
