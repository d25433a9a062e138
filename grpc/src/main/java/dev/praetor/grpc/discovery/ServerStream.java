package dev.praetor.grpc.discovery;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.HeldPermissions;
import dev.praetor.server.route.StreamAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One client's stream of server lists. It survives changes to the token's permissions and ends when the token is
 * deleted or expires. Confined to the connection's event loop.
 */
final class ServerStream implements HeldPermissions.EndListener {

    private static final Status NO_TOKEN = new Status(
            Code.UNAUTHENTICATED,
            "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint");

    private final ReadyServers servers;
    private final StreamAdmission admission;
    private final String token;
    private final Responder responder;
    private final Consumer<List<ReadyServer>> listener;
    private final List<HeldPermissions> held = new ArrayList<>(1);
    private boolean listening;
    private boolean closed;

    ServerStream(ReadyServers servers, StreamAdmission admission, String token, boolean wan, Responder responder) {
        this.servers = servers;
        this.admission = admission;
        this.token = token;
        this.responder = responder;
        this.listener = list -> responder.send(message(list, wan));
    }

    private static byte[] message(List<ReadyServer> servers, boolean wan) {
        return DiscoveryProto.RESPONSE.frame(new DiscoveryProto.WatchServersResponse(
                servers.stream().map(server -> server.toMessage(wan)).toList()));
    }

    /** Resolves the token and starts or continues the stream. */
    void authorize() {
        admission
                .admit("", token, this)
                .whenDone(outcome -> responder.loop().execute(() -> {
                    switch (outcome) {
                        case Outcome.Failure<HeldPermissions>(Throwable cause) -> responder.end(RpcStatuses.of(cause));
                        case Outcome.Success<HeldPermissions>(HeldPermissions granted) -> admitted(granted);
                    }
                }));
    }

    private void admitted(HeldPermissions granted) {
        held.add(granted);
        responder.onClosed(this::close);
        if (closed) {
            release();
            return;
        }
        if (isAnonymous(granted.permissions())) {
            responder.end(NO_TOKEN);
            return;
        }
        if (!listening) {
            listening = true;
            servers.add(listener);
        }
    }

    @SuppressWarnings("ReferenceEquality") // With ACLs disabled, all callers share one instance.
    private static boolean isAnonymous(Permissions permissions) {
        return permissions != Permissions.UNLIMITED && !permissions.hasToken();
    }

    private void release() {
        held.forEach(HeldPermissions::close);
        held.clear();
    }

    private void close() {
        closed = true;
        release();
        servers.remove(listener);
    }

    @Override
    public void ended(@Nullable RpcException error) {
        if (error != null) {
            responder.end(RpcStatuses.of(error));
            return;
        }
        responder.loop().execute(() -> {
            release();
            if (!closed) {
                authorize();
            }
        });
    }
}
