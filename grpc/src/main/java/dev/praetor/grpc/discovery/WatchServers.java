package dev.praetor.grpc.discovery;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.server.route.Admission;

/**
 * {@code WatchServers}: the servers that a client may use, all of them at first and at each change. Any token will do but the anonymous one.
 *
 * @param admission tells when the token ends
 */
public record WatchServers(ReadyServers servers, Admission admission) implements Method {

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
