package dev.praetor.consensus.jraft.rpc;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Fails the requests that a member must not send or handle at the moment. Thread-safe.
 *
 * @param allowed tested for every request in either direction
 */
public record FilteredTransport(RaftTransport next, Predicate<RaftMessage> allowed) implements RaftTransport {
    private static final String REASON =
            "the server is being repaired, or is checking for or taking part in a recovery from lost quorum";

    @Override
    public Registration serve(String memberId, ClusterIdentity identity, Handler handler) {
        return next.serve(memberId, identity, new Handler() {
            @Override
            public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
                if (allowed.test(kind)) {
                    handler.handle(from, kind, request, response);
                    return;
                }
                response.accept(ResponseEncoding.busy(REASON));
            }

            @Override
            public void closed(String from) {
                handler.closed(from);
            }
        });
    }

    @Override
    public void send(
            String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback response) {
        if (allowed.test(kind)) {
            next.send(from, to, kind, request, timeout, response);
            return;
        }
        // JRaft sends under its lock, and its callbacks expect another thread.
        Thread.startVirtualThread(() -> response.failed(REASON, false));
    }

    @Override
    public void appending(String to, int entries) {
        next.appending(to, entries);
    }

    @Override
    public boolean connected(String from, String to) {
        return next.connected(from, to);
    }

    @Override
    public void probe(String to, Consumer<Boolean> gone) {
        next.probe(to, gone);
    }

    @Override
    public void disconnect(String from, String to) {
        next.disconnect(from, to);
    }

    @Override
    public void disconnectAll() {
        next.disconnectAll();
    }

    @Override
    public void sendToOutsider(
            String to, Predicate<String> cluster, RaftMessage kind, byte[] request, Consumer<Boolean> delivered) {
        next.sendToOutsider(to, cluster, kind, request, delivered);
    }
}
