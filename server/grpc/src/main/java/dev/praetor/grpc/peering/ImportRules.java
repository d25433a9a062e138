package dev.praetor.grpc.peering;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.grpc.catalog.CatalogProto;
import dev.praetor.grpc.peering.ReceivedService.Instance;
import dev.praetor.grpc.proto.MeteredReader;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.ConnectProxyConfigCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.PeeringServiceMeta;
import dev.praetor.model.catalog.PeeringServiceMetaCodec;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.ServiceConnectCodec;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.server.peering.PeeringTokens;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.catalog.MetaLimits;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates what a peer sends, and keeps only the fields that peers exchange. Throws {@link BadMessageException}. Pure.
 */
final class ImportRules {

    static final int MAX_SERVICES = 50_000;
    static final int MAX_NAME_LENGTH = 1024;

    private static final int MAX_INSTANCE_BYTES = 128 * 1024;
    private static final long MAX_SERVICE_BYTES = HeapShare.IMPORTED_SERVICE.bytes();
    /** Bounds the time that a message full of tiny invalid instances takes. */
    private static final int MAX_INVALID_INSTANCES = 10_000;

    private static final int MAX_CHECKS = 16;
    private static final int MAX_ROOTS = 256;
    private static final int MAX_SETTINGS_BYTES = 256 * 1024;

    /** The heap that an element of a list or map takes besides its characters, like the next two constants. */
    private static final int ELEMENT_BYTES = 64;

    private static final int INSTANCE_BYTES = 512;
    private static final int CHECK_BYTES = 256;

    private static final Pattern TRUST_DOMAIN = Pattern.compile("[A-Za-z0-9._-]{1,255}");

    private ImportRules() {}

    /**
     * Decodes a service one instance at a time, so that an oversized one is omitted before it fills the heap. Rejecting
     * the whole service would keep its failed instances healthy.
     *
     * @param earlier an earlier version of the service, whose instances need no decoding
     * @param peerRoom the bytes that the peer's limit leaves for this service
     */
    static ReceivedService service(String name, byte[] resource, @Nullable ReceivedService earlier, long peerRoom) {
        require(
                !name.isEmpty() && name.length() <= MAX_NAME_LENGTH,
                "a service name must have 1 to " + MAX_NAME_LENGTH + " characters");
        // Rows are keyed without case, so another spelling would replace a row and leave its virtual IP behind.
        require(
                name.endsWith(ImportedService.PROXY_SUFFIX)
                        || !Names.lower(name).endsWith(ImportedService.PROXY_SUFFIX),
                "the suffix " + ImportedService.PROXY_SUFFIX + " must be lowercase");
        Map<Bytes, Instance> known = earlier == null ? Map.of() : earlier.byEncoding();
        List<Instance> instances = new ArrayList<>();
        long size = 0;
        String omitted = "";
        MessageReader in = MeteredReader.of(resource);
        int invalid = 0;
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field != 1) {
                continue;
            }
            Bytes encoded = Bytes.wrap(in.bytes());
            Instance instance = known.get(encoded);
            try {
                instance = instance == null ? decode(name, encoded) : instance;
            } catch (BadMessageException cause) {
                omitted = String.valueOf(cause.getMessage());
                if (++invalid == MAX_INVALID_INSTANCES) {
                    break;
                }
                continue;
            }
            // A duplicate is dropped, but counts toward the limits.
            if (size + instance.bytes() > Math.min(peerRoom, MAX_SERVICE_BYTES)) {
                omitted = peerRoom < MAX_SERVICE_BYTES
                        ? "the imported services exceed the limit of " + Importer.MAX_PEER_BYTES + " bytes per peer"
                        : "the instances exceed the limit of " + MAX_SERVICE_BYTES + " bytes per service";
                break;
            }
            size += instance.bytes();
            instances.add(instance);
        }
        return new ReceivedService(name, sortedAndDistinct(instances), size, omitted);
    }

    /** Keeps the first of several instances with the same node and ID. */
    private static List<Instance> sortedAndDistinct(List<Instance> instances) {
        boolean ascending = true;
        for (int position = 1; ascending && position < instances.size(); position++) {
            ascending = Instance.compare(instances.get(position - 1), instances.get(position)) < 0;
        }
        if (ascending) {
            return instances;
        }
        SortedSet<Instance> sorted = new TreeSet<>(Instance::compare);
        sorted.addAll(instances);
        return List.copyOf(sorted);
    }

    private static Instance decode(String name, Bytes encoded) {
        require(
                encoded.length() <= MAX_INSTANCE_BYTES,
                "an instance exceeds the limit of " + MAX_INSTANCE_BYTES + " bytes");
        CheckServiceNode instance = instance(name, CatalogProto.CHECK_SERVICE_NODE.decode(encoded.array()));
        return new Instance(encoded, instance, size(instance, encoded.length()));
    }

    private static CheckServiceNode instance(String name, CheckServiceNode received) {
        Node node = received.node();
        NodeService service = received.service();
        if (node == null || node.node().isEmpty() || service == null) {
            throw new BadMessageException("an instance needs a node and a service");
        }
        if (!Names.same(service.service(), name)) {
            throw new BadMessageException("an instance belongs to the service " + GoQuote.quote(service.service()));
        }
        boolean proxy = name.endsWith(ImportedService.PROXY_SUFFIX);
        require(
                proxy
                        ? service.kind().equals("connect-proxy")
                                && Names.same(
                                        service.proxy().destinationServiceName(), ImportedService.destination(name))
                        : service.kind().isEmpty(),
                "an instance has the wrong kind or destination");
        String problem = MetaLimits.problem(service.meta(), false);
        if (problem != null) {
            throw new BadMessageException("invalid service metadata: " + problem);
        }
        Weights weights = service.weights();
        NodeService kept = NodeServiceBuilder.from(service)
                .id(service.id().isEmpty() ? service.service() : service.id())
                .tags(service.tags() == null || service.tags().isEmpty() ? null : service.tags())
                .taggedAddresses(ExportedInstances.withoutVirtualIp(service.taggedAddresses()))
                .weights(
                        weights == null || weights.passing() < 1 || weights.warning() < 0 ? new Weights(1, 1) : weights)
                .proxy(
                        proxy
                                ? new ConnectProxyConfigBuilder()
                                        .destinationServiceName(service.proxy().destinationServiceName())
                                        .destinationServiceId(service.proxy().destinationServiceId())
                                        .build()
                                : ConnectProxyConfigCodec.ZERO)
                .connect(
                        proxy
                                ? new ServiceConnect(
                                        false, null, service.connect().peerMeta())
                                : ServiceConnectCodec.ZERO)
                .build();
        List<HealthCheck> checks = ImportedCatalog.checks(received);
        require(checks.size() <= MAX_CHECKS, "an instance has more than " + MAX_CHECKS + " checks");
        List<HealthCheck> keptChecks = new ArrayList<>(checks.size());
        for (HealthCheck check : checks) {
            keptChecks.add(check(check, node, kept));
        }
        return new CheckServiceNode(
                NodeBuilder.from(node)
                        .id(Uuids.isValid(node.id()) ? node.id() : "")
                        .partition("")
                        .build(),
                kept,
                List.copyOf(keptChecks));
    }

    /**
     * Copies a check, with any unknown status as critical. Consul sends a separate status for maintenance, which health
     * filters would let pass.
     */
    private static HealthCheck check(HealthCheck received, Node node, NodeService service) {
        require(!received.checkId().isEmpty(), "a check needs an ID");
        return new HealthCheckBuilder()
                .node(node.node())
                .checkId(received.checkId())
                .name(received.name())
                .status(
                        List.of(HealthCheck.PASSING, HealthCheck.WARNING).contains(received.status())
                                ? received.status()
                                : HealthCheck.CRITICAL)
                .serviceId(service.id())
                .serviceName(service.service())
                .serviceTags(service.tags())
                .build();
    }

    /** Estimates the heap that an imported service takes on every server. */
    static long size(ImportedService service) {
        return service.all().stream()
                .mapToLong(instance -> size(instance, CatalogProto.CHECK_SERVICE_NODE.encode(instance).length))
                .sum();
    }

    /** The encoded length covers every string, at two bytes per character. Each check has copies of some strings. */
    private static long size(CheckServiceNode instance, int encodedBytes) {
        Node node = ImportedCatalog.node(instance);
        NodeService service = ImportedCatalog.service(instance);
        PeeringServiceMeta peerMeta =
                Objects.requireNonNullElse(service.connect().peerMeta(), PeeringServiceMetaCodec.ZERO);
        long checks = ImportedCatalog.checks(instance).size();
        long copied = (long) node.node().length()
                + service.id().length()
                + service.service().length();
        for (String tag : Objects.requireNonNullElse(service.tags(), List.<String>of())) {
            copied += tag.length();
        }
        long elements = count(service.tags()) * (1 + checks)
                + count(service.ports())
                + count(peerMeta.sni())
                + count(peerMeta.spiffeId())
                + 2
                        * (count(node.meta())
                                + count(node.taggedAddresses())
                                + count(service.meta())
                                + count(service.taggedAddresses()));
        return INSTANCE_BYTES + checks * CHECK_BYTES + 2 * (encodedBytes + checks * copied) + elements * ELEMENT_BYTES;
    }

    private static long count(@Nullable List<?> list) {
        return list == null ? 0 : list.size();
    }

    private static long count(@Nullable Map<String, ?> map) {
        return map == null ? 0 : map.size();
    }

    static List<String> names(byte[] resource) {
        List<String> names = new ArrayList<>();
        MessageReader in = MeteredReader.of(resource);
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == 1) {
                require(names.size() < MAX_SERVICES, "a peer may export at most " + MAX_SERVICES + " services");
                names.add(in.string());
            }
        }
        return List.copyOf(names);
    }

    /** Proxies load these roots, so one that does not parse must never be stored. */
    static TrustBundle bundle(byte[] resource, String localTrustDomain) {
        requireSmall(resource);
        TrustBundle bundle = PeeringProto.BUNDLE.decode(resource);
        require(TRUST_DOMAIN.matcher(bundle.trustDomain()).matches(), "the trust domain is not a host name");
        // Its roots could then certify any local service.
        require(
                !TrustBundle.overlap(bundle.trustDomain(), localTrustDomain),
                "the trust domain " + GoQuote.quote(bundle.trustDomain()) + " matches this cluster's own");
        require(
                !bundle.roots().isEmpty() && bundle.roots().size() <= MAX_ROOTS,
                "a trust bundle must have 1 to " + MAX_ROOTS + " roots");
        try {
            bundle.roots().forEach(Certificate::parseAll);
        } catch (PkiException invalid) {
            throw new BadMessageException("invalid root certificate: " + invalid.getMessage());
        }
        return bundle;
    }

    static List<String> addresses(byte[] resource) {
        requireSmall(resource);
        List<String> addresses = PeeringProto.ADDRESSES.decode(resource).addresses();
        require(
                !addresses.isEmpty() && addresses.stream().allMatch(PeeringTokens::isAddress),
                "the server addresses are empty or invalid");
        return addresses;
    }

    private static void requireSmall(byte[] resource) {
        require(
                resource.length <= MAX_SETTINGS_BYTES,
                "the resource exceeds the limit of " + MAX_SETTINGS_BYTES + " bytes");
    }

    static void require(boolean condition, String error) {
        if (!condition) {
            throw new BadMessageException(error);
        }
    }
}
