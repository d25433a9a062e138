package dev.praetor.grpc.discovery;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.proto.MessageReader;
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
        MessageReader in = new MessageReader(request.message());
        boolean wan = false;
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == 1) {
                wan = in.flagOr(wan);
            }
        }
        new ServerStream(servers, admission, request.token(), wan, responder).hold();
    }
}
