package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.PeeringServiceMeta;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.request.RaftIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the service instances that {@link InstanceWriter} writes. The encoding does not distinguish an empty map from a
 * missing one.
 */
public final class InstanceReader {

    private InstanceReader() {}

    /** Reads a {@code CheckServiceNode}. */
    public static CheckServiceNode instance(MessageReader in) {
        Node node = null;
        NodeService service = null;
        List<HealthCheck> checks = new ArrayList<>();
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> node = node(in.message());
                case 2 -> service = service(in.message());
                case 3 -> checks.add(CheckReader.check(in.message()));
                default -> {}
            }
        }
        return new CheckServiceNode(node, service, checks);
    }

    private static Node node(MessageReader in) {
        NodeBuilder node = new NodeBuilder();
        Map<String, String> addresses = new LinkedHashMap<>();
        Map<String, String> meta = new LinkedHashMap<>();
        in.fields(field -> {
            switch (field) {
                case 1 -> node.id(in.text());
                case 2 -> node.node(in.text());
                case 3 -> node.address(in.text());
                case 4 -> node.datacenter(in.text());
                case 5 -> in.message().entryInto(addresses);
                case 6 -> in.message().entryInto(meta);
                case 7 -> node.raftIndex(raftIndex(in.message()));
                case 8 -> node.partition(in.text());
                case 9 -> node.peerName(in.text());
                case 10 -> node.locality(locality(in.message()));
                default -> {}
            }
        });
        return node.taggedAddresses(orNull(addresses)).meta(orNull(meta)).build();
    }

    private static <V> @Nullable Map<String, V> orNull(Map<String, V> map) {
        return map.isEmpty() ? null : map;
    }

    private static NodeService service(MessageReader in) {
        NodeServiceBuilder service = new NodeServiceBuilder();
        List<String> tags = new ArrayList<>();
        Map<String, String> meta = new LinkedHashMap<>();
        Map<String, ServiceAddress> addresses = new LinkedHashMap<>();
        in.fields(field -> {
            switch (field) {
                case 1 -> service.kind(in.text());
                case 2 -> service.id(in.text());
                case 3 -> service.service(in.text());
                case 4 -> tags.add(in.text());
                case 5 -> service.address(in.text());
                case 6 -> in.message().entryInto(meta);
                case 7 -> service.port((int) in.number());
                case 8 -> service.weights(weights(in.message()));
                case 9 -> service.enableTagOverride(in.flag());
                case 11 -> service.proxy(ProxyReader.proxy(in.message()));
                case 12 -> service.connect(connect(in.message()));
                case 13 -> service.locallyRegisteredAsSidecar(in.flag());
                case 14 -> service.raftIndex(raftIndex(in.message()));
                case 15 -> address(in.message(), addresses);
                case 17 -> service.socketPath(in.text());
                case 18 -> service.peerName(in.text());
                case 19 -> service.locality(locality(in.message()));
                default -> {}
            }
        });
        return service.tags(tags)
                .meta(orNull(meta))
                .taggedAddresses(orNull(addresses))
                .build();
    }

    private static void address(MessageReader entry, Map<String, ServiceAddress> addresses) {
        String name = "";
        String address = "";
        int port = 0;
        for (int field = entry.next(); field != 0; field = entry.next()) {
            if (field == 1) {
                name = entry.text();
                continue;
            }
            MessageReader value = entry.message();
            for (int part = value.next(); part != 0; part = value.next()) {
                switch (part) {
                    case 1 -> address = value.text();
                    case 2 -> port = (int) value.number();
                    default -> {}
                }
            }
        }
        addresses.put(name, new ServiceAddress(address, port));
    }

    private static Weights weights(MessageReader in) {
        int[] parts = new int[2];
        in.fields(field -> {
            if (field <= parts.length) {
                parts[field - 1] = (int) in.number();
            }
        });
        return new Weights(parts[0], parts[1]);
    }

    private static Locality locality(MessageReader in) {
        String[] parts = {"", ""};
        in.fields(field -> {
            if (field <= parts.length) {
                parts[field - 1] = in.text();
            }
        });
        return new Locality(parts[0], parts[1]);
    }

    static RaftIndex raftIndex(MessageReader in) {
        long[] parts = new long[2];
        in.fields(field -> {
            if (field <= parts.length) {
                parts[field - 1] = in.number();
            }
        });
        return new RaftIndex(parts[0], parts[1]);
    }

    private static ServiceConnect connect(MessageReader in) {
        boolean ready = false;
        PeeringServiceMeta meta = null;
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> ready = in.flag();
                case 4 -> meta = peerMeta(in.message());
                default -> {}
            }
        }
        return new ServiceConnect(ready, null, meta);
    }

    private static PeeringServiceMeta peerMeta(MessageReader in) {
        List<String> names = new ArrayList<>();
        List<String> identities = new ArrayList<>();
        String protocol = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> names.add(in.text());
                case 2 -> identities.add(in.text());
                case 3 -> protocol = in.text();
                default -> {}
            }
        }
        return new PeeringServiceMeta(names, identities, protocol);
    }
}
