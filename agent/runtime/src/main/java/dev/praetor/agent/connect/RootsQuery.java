package dev.praetor.agent.connect;

import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Time;
import dev.praetor.mesh.leaf.Watch;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.Random;

/** Follows a datacenter's CA roots with blocking queries. */
public record RootsQuery(Router router, String datacenter, QueryTimes times, Time time) {

    public Watch follow(Watch.Listener<IndexedCARoots> listener) {
        BlockingQueryLoop<IndexedCARoots> loop = new BlockingQueryLoop<>(
                BlockingQueryLoop.Subject.stale(
                        times.defaultWait(),
                        this::read,
                        roots -> Math.max(1, roots.meta().index())),
                Duration.ZERO,
                new BlockingQueryLoop.Listener<>() {
                    @Override
                    public void responded(IndexedCARoots roots) {
                        listener.changed(roots);
                    }

                    @Override
                    public void failed(Throwable cause) {
                        listener.failed(cause);
                    }
                },
                time.clock(),
                time.timers(),
                new Random());
        loop.begin();
        return loop::close;
    }

    private Reply<IndexedCARoots> read(QueryOptions options) {
        DCSpecificRequest request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options);
        return router.call(ConnectCaMethods.ROOTS, request, Caller.SELF).map(RpcResponse::value);
    }
}
