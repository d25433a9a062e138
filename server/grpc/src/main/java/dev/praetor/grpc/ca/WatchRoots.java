package dev.praetor.grpc.ca;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.auth.AuthenticatedStream;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.StreamAdmission;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code WatchRoots}: streams all roots, initially and on every change. Accepts any token except the anonymous one. */
public record WatchRoots(Router router, StreamAdmission admission) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        CaProto.WATCH_ROOTS_REQUEST.decode(request.message());
        new AuthenticatedStream(admission, request.token(), responder, () -> {
                    Feed feed = new Feed(router, responder);
                    feed.read(0);
                    return feed::stop;
                })
                .authorize();
    }

    private static byte[] message(IndexedCARoots roots) {
        List<CaProto.Root> list = roots.all().stream()
                .map(root -> new CaProto.Root(
                        root.id(),
                        root.name(),
                        root.serialNumber(),
                        root.signingKeyId(),
                        root.rootCert(),
                        root.intermediates(),
                        root.active(),
                        root.rotatedOutAt()))
                .toList();
        return CaProto.WATCH_ROOTS_RESPONSE.frame(
                new CaProto.WatchRootsResponse(roots.activeRootId(), roots.trustDomain(), list));
    }

    /** One client's sequence of blocking queries. Confined to the connection's event loop. */
    private static final class Feed {

        private final Router router;
        private final Responder responder;
        private @Nullable Reply<?> pending;
        private boolean stopped;

        Feed(Router router, Responder responder) {
            this.router = router;
            this.responder = responder;
        }

        void read(long index) {
            if (stopped) {
                return;
            }
            QueryOptions options = new QueryOptionsBuilder()
                    .allowStale(true)
                    .minQueryIndex(index)
                    .build();
            Reply<IndexedCARoots> reply = router.call(
                            ConnectCaMethods.ROOTS,
                            new DCSpecificRequest("", null, QuerySourceCodec.ZERO, "", options),
                            Caller.SELF)
                    .map(RpcResponse::value);
            pending = reply;
            reply.whenDone(outcome -> responder.loop().execute(() -> {
                switch (outcome) {
                    case Outcome.Failure<IndexedCARoots>(Throwable cause) -> responder.end(CaStatuses.of(cause));
                    case Outcome.Success<IndexedCARoots>(IndexedCARoots roots) -> {
                        if (roots.meta().index() != index) {
                            responder.send(message(roots));
                        }
                        read(roots.meta().index());
                    }
                }
            }));
        }

        void stop() {
            stopped = true;
            if (pending != null) {
                pending.cancel();
            }
        }
    }
}
