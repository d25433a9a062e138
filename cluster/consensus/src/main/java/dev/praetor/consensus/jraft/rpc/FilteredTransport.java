package dev.praetor.consensus.jraft.rpc;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Fails the requests that a member must not send or handle at the moment. Thread-safe.
 *
 * @param rule consulted for every request in either direction
 */
public record FilteredTransport(RaftTransport next, Rule rule) implements RaftTransport {

    /** Thread-safe and non-blocking. */
    @FunctionalInterface
    public interface Rule {
        /** Returns why a request to or from a peer must fail, or an empty string. */
        String rejection(String peer, RaftMessage kind);
    }

    @Override
    public Registration serve(String memberId, ClusterIdentity identity, Handler handler) {
        return next.serve(memberId, identity, new Handler() {
            @Override
            public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
                String reason = rule.rejection(from, kind);
                if (reason.isEmpty()) {
                    handler.handle(from, kind, request, response);
                    return;
                }
                response.accept(ResponseEncoding.busy(reason));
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
        String reason = rule.rejection(to, kind);
        if (reason.isEmpty()) {
            next.send(from, to, kind, request, timeout, response);
            return;
        }
        // JRaft sends under its lock, and its callbacks expect another thread.
        Thread.startVirtualThread(() -> response.failed(reason, false));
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
}
