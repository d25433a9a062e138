package dev.praetor.mesh.source;

import static dev.praetor.mesh.source.InputQueries.SOME_PATIENCE;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.peering.IndexedExportedServiceList;
import dev.praetor.model.peering.IndexedPeeredServiceList;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.PeeringMethods;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The RPCs behind the inputs that concern cluster peers. Servers without peering count as having no peers. */
record PeerQueries(InputQueries queries) {

    private static final Pattern TRUST_DOMAIN = Pattern.compile("[\\w.-]{1,255}");

    InputQuery<?, List<PeerBundle>> bundles(Input.PeerBundles input) {
        String kind = input.meshGateway() ? Proxy.MESH_GATEWAY : "";
        return queries.blocking(
                        PeeringMethods.TRUST_BUNDLES_BY_SERVICE,
                        options -> new PeeringQuery(datacenter(), input.service(), kind, options),
                        IndexedTrustBundles::meta,
                        response -> usable(response.all()),
                        SOME_PATIENCE)
                .withoutPeering(List.of());
    }

    InputQuery<?, Optional<PeerBundle>> bundle(Input.BundleOfPeer input) {
        return queries.blocking(
                        PeeringMethods.TRUST_BUNDLE_READ,
                        options -> new PeeringQuery(datacenter(), input.peer(), "", options),
                        IndexedTrustBundles::meta,
                        response -> usable(response.all()).stream().findFirst(),
                        SOME_PATIENCE)
                .withoutPeering(Optional.empty());
    }

    InputQuery<?, ImportedService> imported(Input.Imported input) {
        return queries.blocking(
                HealthMethods.SERVICE_NODES,
                options -> new ServiceSpecificRequestBuilder()
                        .datacenter(datacenter())
                        .serviceName(input.service())
                        .peerName(input.peer())
                        .connect(true)
                        .options(options)
                        .build(),
                IndexedCheckServiceNodes::meta,
                response -> ImportedService.of(Lists.orEmpty(response.nodes()), input.service(), input.peer()),
                SOME_PATIENCE);
    }

    InputQuery<?, List<Input.Imported>> imports() {
        return queries.blocking(
                        PeeringMethods.PEERED_UPSTREAMS,
                        this::local,
                        IndexedPeeredServiceList::meta,
                        response -> Lists.orEmpty(response.services()).stream()
                                .map(service ->
                                        new Input.Imported(service.serviceName().name(), service.peer()))
                                .sorted(Comparator.comparing(Input.Imported::peer)
                                        .thenComparing(Input.Imported::service))
                                .toList(),
                        SOME_PATIENCE)
                .withoutPeering(List.of());
    }

    InputQuery<?, Map<String, List<String>>> exports() {
        return queries.blocking(
                        PeeringMethods.EXPORTED_PEERED_SERVICES,
                        this::local,
                        IndexedExportedServiceList::meta,
                        response -> PeerInputs.peersByService(response.services()),
                        SOME_PATIENCE)
                .withoutPeering(Map.of());
    }

    InputQuery<?, Map<String, List<ServiceAddress>>> dialedPeers() {
        return queries.blocking(
                        PeeringMethods.LIST,
                        options -> new PeeringQuery(datacenter(), "", "", options),
                        IndexedPeerings::meta,
                        response -> PeerInputs.addressesByServerName(response.all()),
                        SOME_PATIENCE)
                .withoutPeering(Map.of());
    }

    /**
     * Leaves out malformed bundles: they come from another cluster, and Envoy would reject the whole listener. Peers
     * that share a trust domain get the roots of its oldest bundle, so that a later peer cannot take the domain over.
     */
    static List<PeerBundle> usable(List<TrustBundle> bundles) {
        Map<String, String> roots = new HashMap<>();
        List<TrustBundle> valid = bundles.stream()
                .filter(bundle -> TRUST_DOMAIN.matcher(bundle.trustDomain()).matches()
                        && !bundle.roots().isEmpty()
                        && bundle.roots().stream().allMatch(PeerQueries::isCertificate))
                .sorted(Comparator.comparingLong(TrustBundle::createIndex))
                .toList();
        valid.forEach(bundle -> roots.putIfAbsent(bundle.trustDomain(), String.join("", bundle.roots())));
        return valid.stream()
                .map(bundle -> new PeerBundle(
                        bundle.peerName(),
                        bundle.trustDomain(),
                        Objects.requireNonNull(roots.get(bundle.trustDomain()))))
                .sorted(Comparator.comparing(PeerBundle::peer))
                .toList();
    }

    private static boolean isCertificate(String pem) {
        try {
            return !CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .isEmpty();
        } catch (CertificateException _) {
            return false;
        }
    }

    private DCSpecificRequest local(QueryOptions options) {
        return new DCSpecificRequest(datacenter(), null, QuerySourceCodec.ZERO, "", options);
    }

    private String datacenter() {
        return queries.agent().datacenter();
    }
}
