package dev.praetor.agent.watch;

import java.io.IOException;

/** Queries the HTTP API for a watch. */
public interface WatchSource {

    /**
     * Sends the query and waits for the response, which may take minutes.
     *
     * @param last the index or hash to block on; empty to return immediately
     * @throws IOException with the message of Consul's client, if there was no response
     * @throws InterruptedException if the watch is stopped
     */
    WatchResponse call(WatchPlan plan, String last) throws IOException, InterruptedException;
}
