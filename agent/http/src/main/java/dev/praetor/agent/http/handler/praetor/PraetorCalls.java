package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;

/** Calls Praetor-only RPC methods, which Consul servers reject. */
record PraetorCalls(Api api, CommonParameters common) {

    PraetorCalls(Api api) {
        this(api, api.parameters());
    }

    /** Returns the options of a non-blocking query. */
    QueryOptions options(Request request) {
        common.rejectEnterprise(request);
        return QueryOptionsBuilder.from(common.options(request))
                .minQueryIndex(0)
                .build();
    }

    <Q, R> Reply<R> call(Method<Q, R> method, Q args, Request request) {
        return api.praetorRouter().call(method, args, common.caller(request)).map(RpcResponse::value);
    }

    static Throwable withConflictStatus(Throwable cause) {
        return ErrorCode.of(cause) == ErrorCode.CONFLICT ? new HttpError(409, ErrorMessages.original(cause)) : cause;
    }
}
