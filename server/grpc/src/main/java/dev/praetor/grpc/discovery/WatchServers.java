package dev.praetor.grpc.discovery;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.auth.AuthenticatedStream;
import dev.praetor.server.route.StreamAdmission;
import java.util.List;
import java.util.function.Consumer;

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
        Consumer<List<ReadyServer>> listener = list -> responder.send(message(list, wan));
        new AuthenticatedStream(admission, request.token(), responder, () -> {
                    servers.add(listener);
                    return () -> servers.remove(listener);
                })
                .authorize();
    }

    private static byte[] message(List<ReadyServer> servers, boolean wan) {
        return DiscoveryProto.RESPONSE.frame(new DiscoveryProto.WatchServersResponse(
                servers.stream().map(server -> server.toMessage(wan)).toList()));
    }
}
