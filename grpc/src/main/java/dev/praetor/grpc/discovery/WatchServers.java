package dev.praetor.grpc.discovery;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.server.route.StreamAdmission;

/**
 * {@code WatchServers}: streams the full list of ready servers, initially and on every change. Accepts any token except
 * the anonymous one.
 *
 * @param admission reports when the token becomes invalid
 */
public record WatchServers(ReadyServers servers, StreamAdmission admission) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        boolean wan = DiscoveryProto.REQUEST.decode(request.message()).wan();
        new ServerStream(servers, admission, request.token(), wan, responder).authorize();
    }
}
