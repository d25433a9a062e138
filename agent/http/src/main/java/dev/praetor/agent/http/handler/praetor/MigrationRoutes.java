package dev.praetor.agent.http.handler.praetor;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.migration.MigrationOptions;
import dev.praetor.model.migration.MigrationOptionsCodec;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusCodec;
import dev.praetor.model.migration.ResolveOptions;
import dev.praetor.model.migration.ResolveOptionsCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MigrationMethods;
import java.time.Duration;

/** {@code /v1/praetor/migration}: takes over a Consul datacenter, or hands it back. */
record MigrationRoutes(PraetorCalls calls) {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(MigrationRequest.LONGEST_PAUSE_MS);

    void register(Routes routes) {
        routes.get("/v1/praetor/migration", "Read the status of the migration from Consul")
                .query(DATACENTER)
                .returns(MigrationStatus.class)
                .handler(this::status);
        routes.put("/v1/praetor/migration/run", "Take over the datacenter from Consul")
                .query(DATACENTER)
                .optionalBody(MigrationOptions.class)
                .returns(MigrationStatus.class)
                .handler(request -> start(MigrationMethods.RUN, request));
        routes.put("/v1/praetor/migration/back", "Hand the datacenter back to Consul")
                .query(DATACENTER)
                .optionalBody(MigrationOptions.class)
                .returns(MigrationStatus.class)
                .handler(request -> start(MigrationMethods.BACK, request));
        routes.put("/v1/praetor/migration/resolve", "Put Consul or Praetor in charge after a conflict")
                .query(DATACENTER)
                .body(ResolveOptions.class)
                .returns(MigrationStatus.class)
                .handler(this::resolve);
    }

    private Reply<Response> status(Request request) {
        DCSpecificRequest call = new DCSpecificRequest(
                calls.common().datacenter(request), null, QuerySourceCodec.ZERO, "", calls.options(request));
        return respond(calls.call(MigrationMethods.STATUS, call, request));
    }

    private Reply<Response> start(Method<MigrationRequest, MigrationStatus> method, Request request) {
        MigrationOptions options = request.body().length == 0
                ? MigrationOptionsCodec.ZERO
                : JsonBody.strict(request, MigrationOptionsCodec.INSTANCE, JsonBody.DECODE_FAILED);
        Duration pause = options.maxPause();
        if (!pause.isZero() && (pause.compareTo(SHORTEST_PAUSE) < 0 || pause.compareTo(LONGEST_PAUSE) > 0)) {
            throw new HttpError(
                    400,
                    "MaxPause must be between %s and %s, but is %s"
                            .formatted(
                                    GoDuration.format(SHORTEST_PAUSE),
                                    GoDuration.format(LONGEST_PAUSE),
                                    GoDuration.format(pause)));
        }
        MigrationRequest call = new MigrationRequest(
                calls.common().datacenter(request),
                pause.toMillis(),
                options.dryRun(),
                options.force(),
                options.settingsChecked(),
                "",
                new WriteRequest(calls.common().token(request)));
        return respond(calls.call(method, call, request));
    }

    private Reply<Response> resolve(Request request) {
        ResolveOptions options = JsonBody.strict(request, ResolveOptionsCodec.INSTANCE, JsonBody.DECODE_FAILED);
        if (!ResolveOptions.isSide(options.keep())) {
            throw new HttpError(
                    400, "Keep must be consul or praetor, but is " + GoQuote.quote(Excerpt.of(options.keep())));
        }
        if (!options.acceptDataLoss()) {
            throw new HttpError(400, "The writes that only the other side has are lost; set AcceptDataLoss to confirm");
        }
        MigrationRequest call = MigrationRequest.resolve(
                calls.common().datacenter(request),
                options.keep(),
                new WriteRequest(calls.common().token(request)));
        return respond(calls.call(MigrationMethods.BACK, call, request));
    }

    private static Reply<Response> respond(Reply<MigrationStatus> reply) {
        return reply.map(status -> Response.json(JsonWriter.encode(status, MigrationStatusCodec.INSTANCE)))
                .otherwise(cause -> Reply.failed(PraetorCalls.withConflictStatus(cause)));
    }
}
