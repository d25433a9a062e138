package dev.praetor.agent.http.handler.praetor;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.PAGED;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Pages;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.Repeats;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.history.RollbackResponseCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HistoryMethods;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** {@code /v1/praetor/history} and {@code /v1/praetor/rollback}. */
public final class HistoryEndpoints {

    private final PraetorCalls calls;
    private final EventStreams streams;

    private HistoryEndpoints(Api api, EventStreams streams) {
        this.streams = streams;
        calls = new PraetorCalls(api);
    }

    public static void register(Routes routes, Api api, EventStreams streams) {
        HistoryEndpoints endpoints = new HistoryEndpoints(api, streams);
        routes.get("/v1/praetor/history", "List changes")
                .query(
                        BLOCKING,
                        PAGED,
                        "kind=KIND... name=NAME prefix=PREFIX node=NODE since=POINT until=POINT diff follow collapse")
                .returns(HistoryRecord[].class)
                .returnsField("Count", long.class)
                .produces("text/event-stream")
                .handler(endpoints::list);
        routes.delete("/v1/praetor/history", "Erase past values")
                .requiredQuery("kind=key|config|node|service|check")
                .query(DATACENTER, "name=NAME prefix=PREFIX")
                .returns(boolean.class)
                .handler(endpoints::erase);
        routes.put("/v1/praetor/rollback", "Undo changes")
                .requiredQuery("kind=KIND to=POINT")
                .query(DATACENTER, "name=NAME prefix=PREFIX cas=INDEX")
                .returns(RollbackResponse.class)
                .handler(endpoints::rollBack);
    }

    private Reply<Response> list(Request request) {
        HistoryRequest call = HistoryParameters.list(request, calls.common());
        if (EventStreams.isRequested(request)) {
            if (call.collapse()) {
                throw new HttpError(400, "Cannot specify ?collapse for an event stream");
            }
            return streams.history(request, call);
        }
        return calls.call(HistoryMethods.LIST, call, request).map(history -> {
            if (call.count()) {
                return Pages.count(history.count()).with(QueryMetaHeaders.headers(history.meta()));
            }
            Response response = Response.json(Encodings.NONE, "history", out -> writeRecords(history, out))
                    .with(QueryMetaHeaders.headers(history.meta()))
                    .with("X-Praetor-Permissions", history.permissions());
            if (history.restricted()) {
                response = response.with("X-Praetor-Restricted", "true");
            }
            if (!Lists.orEmpty(history.excluded()).isEmpty()) {
                response = response.with(
                        "X-Praetor-Excluded",
                        Lists.orEmpty(history.excluded()).stream()
                                .map(prefix -> URLEncoder.encode(prefix, StandardCharsets.UTF_8))
                                .collect(Collectors.joining(",")));
            }
            return history.next().isEmpty() ? response : response.with("X-Praetor-Next", history.next());
        });
    }

    private static void writeRecords(IndexedHistory history, JsonWriter out) {
        Map<Integer, Repeats> repeats = new HashMap<>();
        Objects.requireNonNullElse(history.repeats(), List.<Repeats>of())
                .forEach(each -> repeats.put(each.position(), each));
        List<HistoryRecord> records = Objects.requireNonNullElse(history.records(), List.of());
        out.beginArray();
        for (int position = 0; position < records.size(); position++) {
            HistoryRecordCodec.writeJson(records.get(position), repeats.get(position), out);
        }
        out.endArray();
    }

    private Reply<Response> erase(Request request) {
        calls.common().rejectEnterprise(request);
        String kind = request.parameters().text("kind");
        if (kind.isEmpty()) {
            throw new HttpError(400, "Missing kind: pass key, config, node, service or check");
        }
        EraseRequest erase = new EraseRequest(
                calls.common().datacenter(request),
                kind,
                HistoryParameters.requiredNames(request.parameters()),
                token(request));
        return calls.call(
                        kind.equals(HistoryKind.KEY.text()) ? HistoryMethods.ERASE : HistoryMethods.ERASE_OBJECTS,
                        erase,
                        request)
                .map(index -> withIndex(Responses.TRUE, index));
    }

    private Reply<Response> rollBack(Request request) {
        calls.common().rejectEnterprise(request);
        Parameters parameters = request.parameters();
        NameFilter names = HistoryParameters.requiredNames(parameters);
        if (!parameters.has("to")) {
            throw new HttpError(400, "Missing to: pass the index, time or duration to roll back to");
        }
        RollbackRequest rollback = new RollbackRequest(
                calls.common().datacenter(request),
                parameters.text("kind"),
                names,
                HistoryParameters.point(parameters, "to"),
                parameters.has("cas"),
                HistoryParameters.cas(parameters),
                token(request));
        return calls.call(HistoryMethods.ROLLBACK, rollback, request)
                .map(result -> withIndex(
                        Response.json(JsonWriter.encode(result, RollbackResponseCodec.INSTANCE)), result.index()));
    }

    private WriteRequest token(Request request) {
        return new WriteRequest(calls.common().token(request));
    }

    private static Response withIndex(Response response, @Unsigned long index) {
        return response.with("X-Praetor-Index", Long.toUnsignedString(index));
    }
}
