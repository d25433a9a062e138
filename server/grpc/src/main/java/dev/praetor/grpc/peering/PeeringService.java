package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.MethodLimiter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedResolvedExports;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Router;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The peering and exported-services methods that Consul's client agents call on the server port (wire-grpc.md section
 * 6).
 */
public final class PeeringService {

    static final String PREFIX = "hashicorp.consul.internal.peering.PeeringService/";
    static final String EXPORTED_SERVICES =
            "hashicorp.consul.internal.configentry.ConfigEntryService/GetResolvedExportedServices";
    private static final int MAX_REQUEST_BYTES = 512 * 1024;

    /** Agents before Consul 1.15 read a response's index from this field of its message, not from its metadata. */
    private static final Map<Method<?, ?>, Integer> INDEX_FIELDS = Map.of(
            PeeringMethods.LIST, 2, PeeringMethods.TRUST_BUNDLE_READ, 1, PeeringMethods.TRUST_BUNDLES_BY_SERVICE, 1);

    private final Methods.Builder methods;
    private final Router router;
    private final MethodLimiter limiter;

    private PeeringService(Methods.Builder methods, Router router, MethodLimiter limiter) {
        this.methods = methods;
        this.router = router;
        this.limiter = limiter;
    }

    /** Adds the methods. Their messages are loaded on the first call. */
    public static void addTo(Methods.Builder methods, Router router, MethodLimiter limiter) {
        PeeringService service = new PeeringService(methods, router, limiter);
        service.read(PREFIX + "PeeringList", PeeringMethods.LIST, () -> PeeringProto.PEERINGS, IndexedPeerings::meta);
        service.read(PREFIX + "PeeringRead", PeeringMethods.READ, () -> PeeringProto.PEERINGS, IndexedPeerings::meta);
        service.read(
                PREFIX + "TrustBundleRead",
                PeeringMethods.TRUST_BUNDLE_READ,
                () -> PeeringProto.BUNDLES,
                IndexedTrustBundles::meta);
        service.read(
                PREFIX + "TrustBundleListByService",
                PeeringMethods.TRUST_BUNDLES_BY_SERVICE,
                () -> PeeringProto.BUNDLES,
                IndexedTrustBundles::meta);
        service.read(
                EXPORTED_SERVICES,
                PeeringMethods.EXPORTED_SERVICES,
                () -> PeeringProto.EXPORTS,
                IndexedResolvedExports::meta);
        service.write(
                "GenerateToken",
                PeeringMethods.GENERATE_TOKEN,
                message -> PeeringProto.GENERATE_REQUEST.decode(message),
                token -> PeeringProto.GENERATE_RESPONSE.encode(new PeeringProto.Token(token)));
        service.write(
                "Establish",
                PeeringMethods.ESTABLISH,
                message -> PeeringProto.ESTABLISH_REQUEST.decode(message),
                _ -> new byte[0]);
        service.write(
                "PeeringDelete",
                PeeringMethods.DELETE,
                message -> new PeeringProto.TokenRequest(
                        PeeringProto.NAMED.decode(message).name(), "", null, null),
                _ -> new byte[0]);
    }

    private <R> void read(
            String name, Method<PeeringQuery, R> method, Supplier<MessageType<R>> type, Function<R, QueryMeta> meta) {
        methods.add(name, limiter.apply(name, RateClass.READ, (request, responder) -> {
            PeeringProto.Named named = PeeringProto.NAMED.decode(request.message());
            QueryOptions options;
            try {
                options = options(request);
            } catch (GoParseException | NumberFormatException invalid) {
                responder.end(new Status(
                        Code.INVALID_ARGUMENT, "invalid query option in the metadata: " + invalid.getMessage()));
                return;
            }
            call(
                    router,
                    method,
                    new PeeringQuery("", named.name(), named.kind(), options),
                    request,
                    responder,
                    response -> {
                        responder.setMetadata(metadata(meta.apply(response)));
                        MessageWriter message =
                                new MessageWriter().raw(type.get().encode(response));
                        Integer indexField = INDEX_FIELDS.get(method);
                        if (indexField != null) {
                            message.number(indexField, meta.apply(response).index());
                        }
                        return message.toByteArray();
                    });
        }));
    }

    private <R> void write(
            String name,
            Method<PeeringRequest, R> method,
            Function<byte[], PeeringProto.TokenRequest> decoder,
            Function<R, byte[]> encoder) {
        methods.add(
                PREFIX + name,
                MAX_REQUEST_BYTES,
                limiter.apply(PREFIX + name, RateClass.WRITE, (request, responder) -> {
                    PeeringProto.TokenRequest body = decoder.apply(request.message());
                    PeeringRequest call = new PeeringRequest(
                            "",
                            body.peerName(),
                            body.peeringToken(),
                            body.meta(),
                            body.serverExternalAddresses(),
                            new WriteRequest(request.token()));
                    call(router, method, call, request, responder, encoder);
                }));
    }

    /** Calls an RPC method, and responds with its encoded result or its error. */
    static <Q, R> void call(
            Router router,
            Method<Q, R> method,
            Q call,
            Request request,
            Responder responder,
            Function<R, byte[]> encoder) {
        Reply<byte[]> reply = router.call(
                        method, call, new Caller(request.origin().from()))
                .map(response -> encoder.apply(response.value()));
        responder.onClosed(reply::cancel);
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Failure<byte[]>(Throwable cause) -> responder.end(status(cause));
                case Outcome.Success<byte[]>(byte[] message) -> responder.respond(MessageWriter.frame(message));
            }
        });
    }

    /**
     * Agents treat the status of disabled peering as "no trust bundles", so servers without the method report it too.
     */
    private static Status status(Throwable cause) {
        Status status = RpcStatuses.of(cause);
        return switch (ErrorCode.of(cause)) {
            case PEERING_DISABLED, UNKNOWN_METHOD, FEATURE_UNAVAILABLE ->
                new Status(Code.FAILED_PRECONDITION, PeeringErrors.DISABLED);
            case PEERING_SECRET_INVALID, PEERING_TOKEN_REJECTED -> new Status(Code.PERMISSION_DENIED, status.message());
            default -> status;
        };
    }

    private static QueryOptions options(Request request) throws GoParseException {
        Map<String, String> metadata = request.metadata();
        return new QueryOptionsBuilder()
                .token(request.token())
                .minQueryIndex(Long.parseUnsignedLong(metadata.getOrDefault("min-query-index", "0")))
                .maxQueryTime(GoDuration.parse(metadata.getOrDefault("max-query-time", "0s")))
                .allowStale("true".equals(metadata.get("allow-stale")))
                .requireConsistent("true".equals(metadata.get("require-consistent")))
                .filter(metadata.getOrDefault("filter", ""))
                .build();
    }

    private static Map<String, String> metadata(QueryMeta meta) {
        return Map.of(
                "index", Long.toUnsignedString(meta.index()),
                "knownleader", Boolean.toString(meta.knownLeader()),
                "lastcontact", meta.lastContact().toMillis() + "ms",
                "backend", "blocking-query",
                "resultsfilteredbyacls", Boolean.toString(meta.resultsFilteredByAcls()));
    }
}
