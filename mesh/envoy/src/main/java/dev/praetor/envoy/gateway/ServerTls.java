package dev.praetor.envoy.gateway;

import dev.praetor.base.tls.PemText;
import dev.praetor.envoy.common.ConfigSources;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import java.time.Duration;
import java.util.List;

/** Builds the transport sockets of the listeners of ingress and API gateways, which ask for no client certificate. */
record ServerTls(MeshDirectionalTLSConfig limits, String protocol) {
    private static final Duration SDS_TIMEOUT = Duration.ofSeconds(5);

    /** Returns a certificate that Envoy reads from its own file system. */
    static Message files(String certificate, String privateKey) {
        return Message.of("certificate_chain.filename", certificate).with("private_key.filename", privateKey);
    }

    /** Presents a certificate of the mesh's CA. */
    Message leaf(Reader reader, Input.Leaf leaf) {
        return socket(Message.of("tls_certificates", List.of(MeshTls.inline(reader.get(leaf))))
                .with("validation_context", MeshTls.roots(reader)));
    }

    Message inline(InlineCertificateConfigEntry entry) {
        return socket(Message.of(
                "tls_certificates",
                List.of(MeshTls.inline(new LeafCertificate(
                        PemText.normalize(entry.certificate()), PemText.normalize(entry.privateKey()))))));
    }

    /** Presents secrets from the gateway's own xDS stream. */
    Message secrets(List<String> names) {
        return socket(Message.of(
                "tls_certificate_sds_secret_configs",
                names.stream()
                        .map(name -> Message.of("name", name).with("sds_config", ConfigSources.ads(null)))
                        .toList()));
    }

    /** Presents a secret from the user's SDS server. */
    Message external(GatewayTLSSDSConfig sds) {
        requireComplete(sds);
        Message server =
                Message.of("envoy_grpc.cluster_name", sds.clusterName()).with("timeout", SDS_TIMEOUT);
        Message source = Message.of("api_type", "GRPC")
                .with("transport_api_version", "V3")
                .with("grpc_services", List.of(server));
        Message secret = Message.of("name", sds.certResource())
                .with("sds_config.api_config_source", source)
                .with("sds_config.resource_api_version", "V3");
        return socket(Message.of("tls_certificate_sds_secret_configs", List.of(secret)));
    }

    static void requireComplete(GatewayTLSSDSConfig sds) {
        if (sds.clusterName().isEmpty() || sds.certResource().isEmpty()) {
            throw UnavailableException.failed("TLS.SDS needs both a ClusterName and a CertResource");
        }
    }

    private Message socket(Message certificates) {
        Message context = certificates
                .with("tls_params", MeshTls.parameters(limits))
                .with("alpn_protocols", HttpProtocols.alpn(protocol));
        return MeshTls.socket(Message.any("envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext")
                .with("common_tls_context", context)
                .with("require_client_certificate", false));
    }
}
