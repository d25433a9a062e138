package dev.praetor.agent.http.handler.txn;

import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Body;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnError;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnReadRequest;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnReadResponseCodec;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResponseCodec;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.model.txn.body.Operation;
import dev.praetor.model.txn.body.TxnBody;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.TxnMethods;
import java.util.List;
import java.util.Set;

/**
 * {@code PUT /v1/txn}: applies operations atomically (http-api.md row 93). Consistency parameters apply only to
 * read-only transactions.
 */
public final class TransactionEndpoint implements Handler {
    private static final int MAX_OPERATIONS = 128;
    private static final Set<String> BATCH_VERBS = Set.of("cas", "delete-cas", "check-index");

    private final Api api;
    private final CommonParameters common;

    private TransactionEndpoint(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        routes.put("/v1/txn", "Run a transaction")
                .query(READ, "batch")
                .body(Operation[].class)
                .returns(TxnResponse.class, TxnReadResponse.class)
                .alsoWithStatus(409)
                .bodyLimit(api.settings().txnMaxRequestLength())
                .onWorker()
                .handler(new TransactionEndpoint(api));
    }

    @Override
    public Reply<Response> handle(Request request) {
        long limit = api.settings().txnMaxRequestLength();
        if (request.bodyLength() > limit) {
            throw Responses.tooLarge(request.bodyLength(), limit, "txn_max_req_len");
        }
        DecodeBudget budget = DecodeBudget.forRequest();
        List<TxnOp> decoded = read(request, budget);
        boolean isBatch = request.parameters().has("batch") && decoded.stream().allMatch(TransactionEndpoint::isKeyCas);
        int most = isBatch ? BatchLimits.MAX_KEYS : MAX_OPERATIONS;
        if (decoded.size() > most) {
            String hint = request.parameters().has("batch") && !isBatch
                    ? ". A batch may contain only the key verbs cas, delete-cas and check-index"
                    : "";
            throw new HttpError(
                    413, "Transaction contains too many operations (" + decoded.size() + " > " + most + ")" + hint);
        }
        // Only catalog objects expand when they are decoded. Keys count with the size of the body, as in a KV write:
        // the estimate is four times that, and would reject parallel transactions that fit into the heap.
        if (decoded.stream().anyMatch(TransactionEndpoint::hasCatalogObject)) {
            request.decodeBudget().charge(budget.spent());
        }
        Operations operations = Operations.of(decoded, api.datacenter());
        return operations.readOnly() ? read(request, operations) : write(request, operations);
    }

    /** Whether an operation touches one key and returns no stored value, so that the body's size bounds its cost. */
    private static boolean isKeyCas(TxnOp operation) {
        return operation.kv() != null && BATCH_VERBS.contains(operation.kv().verb());
    }

    private static boolean hasCatalogObject(TxnOp operation) {
        return operation.node() != null || operation.service() != null || operation.check() != null;
    }

    private static List<TxnOp> read(Request request, DecodeBudget budget) {
        try {
            return TxnBody.decode(request.body(), budget);
        } catch (JsonException malformed) {
            throw new HttpError(400, "Failed to parse body: " + malformed.getMessage());
        }
    }

    private Reply<Response> write(Request request, Operations operations) {
        TxnRequest call = new TxnRequest(
                common.datacenter(request), operations.list(), WriteRequest.reportingIndex(common.token(request)));
        return api.call(TxnMethods.APPLY, call, request).map(response -> {
            TxnResponse normalized = normalize(response.value());
            return Responses.withIndex(
                    response(normalized, JsonWriter.encode(normalized, TxnResponseCodec.INSTANCE)), response);
        });
    }

    private Reply<Response> read(Request request, Operations operations) {
        QueryOptions options = common.options(request);
        TxnReadRequest call = new TxnReadRequest(common.datacenter(request), operations.list(), options);
        return api.call(TxnMethods.READ, call, request).map(response -> {
            TxnReadResponse value = response.value();
            TxnResponse normalized = normalize(value.response());
            TxnReadResponse read = new TxnReadResponse(normalized, meta(value.meta()));
            return response(normalized, JsonWriter.encode(read, TxnReadResponseCodec.INSTANCE))
                    .with(QueryMetaHeaders.contact(value.meta()));
        });
    }

    /** Consul sets no index here, so it is 1, or 0 if the operations were rejected before they ran. */
    private static QueryMeta meta(QueryMeta meta) {
        return QueryMetaBuilder.from(meta)
                .index(meta.knownLeader() ? 1 : 0)
                .consistencyLevel("")
                .build();
    }

    /** Sets the results to null if there are errors, and the errors to null otherwise. */
    private static TxnResponse normalize(TxnResponse response) {
        List<TxnError> errors = response.errors();
        if (errors != null && !errors.isEmpty()) {
            return new TxnResponse(null, errors);
        }
        List<TxnResult> results = response.results();
        return new TxnResponse(results == null ? List.of() : results, null);
    }

    private static Response response(TxnResponse normalized, byte[] json) {
        return new Response(normalized.errors() == null ? 200 : 409, Response.JSON, List.of(), Body.of(json));
    }
}
