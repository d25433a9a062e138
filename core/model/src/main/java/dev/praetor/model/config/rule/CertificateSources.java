package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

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
        GatewayTLSSDSConfig listenerSds =
                listener.tls() == null || listener.tls().sds() == null
                        ? NONE
                        : listener.tls().sds();
        GatewayTLSSDSConfig serviceSds = service.tls() == null || service.tls().sds() == null
                ? NONE
                : service.tls().sds();
        boolean gatewayCluster = !gateway.clusterName().isEmpty();
        boolean listenerCluster = !listenerSds.clusterName().isEmpty();
        boolean listenerResource = !listenerSds.certResource().isEmpty();
        String location = "listener on port " + listener.port() + ")";
        EntryValidation.require(
                gatewayCluster || gateway.certResource().isEmpty(),
                "TLS.SDS.ClusterName is required if CertResource is set");
        EntryValidation.require(
                !gatewayCluster || !gateway.certResource().isEmpty() || listenerResource,
                "TLS.SDS.CertResource is required if ClusterName is set for gateway (" + location);
        EntryValidation.require(
                !listenerCluster || listenerResource,
                "TLS.SDS.CertResource is required if ClusterName is set for listener (" + location);
        EntryValidation.require(
                !listenerResource || listenerCluster || gatewayCluster,
                "TLS.SDS.ClusterName is required if CertResource is set (" + location);
        if (serviceSds.certResource().isEmpty()) {
            return;
        }
        String at = " (service " + GoQuote.quote(service.name()) + " on " + location;
        EntryValidation.require(
                !orEmpty(service.hosts()).isEmpty(),
                "A service specifying TLS.SDS.CertResource must have at least one item in Hosts" + at);
        EntryValidation.require(
                !serviceSds.clusterName().isEmpty() || listenerCluster || gatewayCluster,
                "TLS.SDS.ClusterName is required if CertResource is set" + at);
    }
}
