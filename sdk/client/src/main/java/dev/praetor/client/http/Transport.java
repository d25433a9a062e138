package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;

/** Sends a request to an agent, without retries. Thread-safe. */
public interface Transport extends AutoCloseable {

    /**
     * Sends a request with no timeout. Cancelling the future aborts the request and closes its connection.
     *
     * @param token the ACL token, or empty for none
     * @param gate must be passed before the first byte is written
     */
    CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate);

    @Override
    void close();
}
