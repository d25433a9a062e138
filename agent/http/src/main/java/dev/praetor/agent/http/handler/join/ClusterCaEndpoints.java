package dev.praetor.agent.http.handler.join;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.CaRotationOptionsCodec;
import dev.praetor.model.join.CaRotationRequest;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.ClusterCaStatusCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.Method;

/** {@code /v1/praetor/cluster-ca}: the status and rotation of the cluster CA. Thread-safe. */
record ClusterCaEndpoints(Api api) {
    void register(Routes routes) {
        routes.get("/v1/praetor/cluster-ca", "Read the cluster CA and its rotation status")
                .query(DATACENTER)
                .returns(ClusterCaStatus.class)
                .handler(this::status);
        routes.post("/v1/praetor/cluster-ca/rotate", "Start a cluster CA rotation unless one is in progress")
                .query(DATACENTER)
                .optionalBody(CaRotationOptions.class)
                .returns(ClusterCaStatus.class)
                .handler(this::rotate);
    }

    private Reply<Response> status(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = new QueryOptionsBuilder()
                .token(common.token(request))
                .requireConsistent(true)
                .build();
        return call(
                ClusterCaMethods.STATUS,
                new DCSpecificRequest(common.datacenter(request), null, QuerySourceCodec.ZERO, "", options),
                request);
    }

    private Reply<Response> rotate(Request request) {
        CommonParameters common = api.parameters();
        CaRotationOptions options = request.bodyLength() == 0
                ? CaRotationOptions.DEFAULT
                : JsonBody.strict(
                        request, CaRotationOptionsCodec.INSTANCE, JsonBody.DECODE_FAILED, CaRotationOptions.DEFAULT);
        return call(
                ClusterCaMethods.ROTATE,
                new CaRotationRequest(common.datacenter(request), options, new WriteRequest(common.token(request))),
                request);
    }

    private <Q> Reply<Response> call(Method<Q, ClusterCaStatus> method, Q body, Request request) {
        return api.call(method, body, request)
                .map(status -> Response.json(JsonWriter.encode(status.value(), ClusterCaStatusCodec.INSTANCE)))
                .otherwise(cause -> Reply.failed(JoinEndpoints.withStatus(cause, "CA rotation")));
    }
}
