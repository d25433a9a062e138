package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedResolvedExports;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PeeringMethods;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A peering RPC as the gRPC call that Consul's servers offer for it (wire-grpc.md section 6). This is the inverse of
 * {@link PeeringService}. Immutable.
 */
public final class PeeringCall<R> {

    private static final String TOKEN = "x-consul-token";

    private final String method;
    private final byte[] request;
    private final Map<String, String> metadata;
    private final BiFunction<byte[], QueryMeta, R> decoder;

    private PeeringCall(
            String method, byte[] request, Map<String, String> metadata, BiFunction<byte[], QueryMeta, R> decoder) {
        this.method = method;
        this.request = MessageWriter.frame(request);
        this.metadata = metadata;
        this.decoder = decoder;
    }

    /** Returns the call for an RPC, or null if Consul's servers do not serve it over gRPC. */
    @SuppressWarnings("unchecked") // The method determines the response type.
    public static <Q, R> @Nullable PeeringCall<R> of(Method<Q, R> method, Q request) {
        return (PeeringCall<R>)
                switch (request) {
                    case PeeringQuery query -> read(method, query);
                    case PeeringRequest write -> write(method, write);
                    default -> null;
                };
    }

    private static @Nullable PeeringCall<?> read(Method<?, ?> method, PeeringQuery query) {
        Map<String, String> metadata = metadata(query.options());
        // In a request for a list, the first field is the partition.
        byte[] all = {};
        byte[] named = PeeringProto.NAMED.encode(new PeeringProto.Named(query.name(), query.kind()));
        if (method.equals(PeeringMethods.LIST)) {
            return new PeeringCall<>(PeeringService.PREFIX + "PeeringList", all, metadata, PeeringCall::peerings);
        }
        if (method.equals(PeeringMethods.READ)) {
            return new PeeringCall<>(PeeringService.PREFIX + "PeeringRead", named, metadata, PeeringCall::peerings);
        }
        if (method.equals(PeeringMethods.TRUST_BUNDLE_READ)) {
            return new PeeringCall<>(PeeringService.PREFIX + "TrustBundleRead", named, metadata, PeeringCall::bundles);
        }
        if (method.equals(PeeringMethods.TRUST_BUNDLES_BY_SERVICE)) {
            return new PeeringCall<>(
                    PeeringService.PREFIX + "TrustBundleListByService", named, metadata, PeeringCall::bundles);
        }
        return method.equals(PeeringMethods.EXPORTED_SERVICES)
                ? new PeeringCall<>(PeeringService.EXPORTED_SERVICES, all, metadata, PeeringCall::exports)
                : null;
    }

    private static @Nullable PeeringCall<?> write(Method<?, ?> method, PeeringRequest write) {
        Map<String, String> metadata = Map.of(TOKEN, write.writeRequest().token());
        PeeringProto.TokenRequest body = new PeeringProto.TokenRequest(
                write.peerName(), write.peeringToken(), write.meta(), write.serverExternalAddresses());
        if (method.equals(PeeringMethods.GENERATE_TOKEN)) {
            return new PeeringCall<>(
                    PeeringService.PREFIX + "GenerateToken",
                    PeeringProto.GENERATE_REQUEST.encode(body),
                    metadata,
                    (message, _) ->
                            PeeringProto.GENERATE_RESPONSE.decode(message).peeringToken());
        }
        if (method.equals(PeeringMethods.ESTABLISH)) {
            return new PeeringCall<>(
                    PeeringService.PREFIX + "Establish",
                    PeeringProto.ESTABLISH_REQUEST.encode(body),
                    metadata,
                    (_, _) -> true);
        }
        return method.equals(PeeringMethods.DELETE)
                ? new PeeringCall<>(
                        PeeringService.PREFIX + "PeeringDelete",
                        PeeringProto.NAMED.encode(new PeeringProto.Named(write.peerName(), "")),
                        metadata,
                        (_, _) -> true)
                : null;
    }

    private static Map<String, String> metadata(QueryOptions options) {
        Map<String, String> metadata = new HashMap<>();
        metadata.put(TOKEN, options.token());
        metadata.put("min-query-index", Long.toUnsignedString(options.minQueryIndex()));
        // Metadata is ASCII, which the unit of microseconds is not.
        metadata.put("max-query-time", options.maxQueryTime().toMillis() + "ms");
        metadata.put("allow-stale", Boolean.toString(options.allowStale()));
        metadata.put("require-consistent", Boolean.toString(options.requireConsistent()));
        return Map.copyOf(metadata);
    }

    private static IndexedPeerings peerings(byte[] message, QueryMeta meta) {
        return new IndexedPeerings(PeeringProto.PEERINGS.decode(message).all(), meta);
    }

    private static IndexedTrustBundles bundles(byte[] message, QueryMeta meta) {
        return new IndexedTrustBundles(PeeringProto.BUNDLES.decode(message).all(), meta);
    }

    private static IndexedResolvedExports exports(byte[] message, QueryMeta meta) {
        return new IndexedResolvedExports(PeeringProto.EXPORTS.decode(message).services(), meta);
    }

    /** Returns {@code package.Service/Method}. */
    public String method() {
        return method;
    }

    /** Returns the request message with its gRPC prefix. */
    public byte[] request() {
        return request.clone();
    }

    /** Returns the request's metadata, which includes the ACL token. */
    public Map<String, String> metadata() {
        return metadata;
    }

    /**
     * Decodes the response. A Consul follower that forwards a call returns no metadata, so the index is then 1.
     *
     * @throws BadMessageException if the message or its metadata is malformed
     */
    public R response(byte[] message, Map<String, String> headers) {
        long index;
        Duration lastContact;
        try {
            index = Long.parseUnsignedLong(headers.getOrDefault("index", "1"));
            lastContact = GoDuration.parse(headers.getOrDefault("lastcontact", "0s"));
        } catch (GoParseException | NumberFormatException invalid) {
            throw new BadMessageException("invalid query metadata: " + invalid.getMessage());
        }
        return decoder.apply(
                message,
                new QueryMeta(
                        index,
                        lastContact,
                        "true".equals(headers.get("knownleader")),
                        "",
                        false,
                        0,
                        "true".equals(headers.get("resultsfilteredbyacls"))));
    }
}
