package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import java.util.function.Consumer;

/** Handles the queries with one name. Called on the pool's thread. */
@FunctionalInterface
interface Responder {

    /**
     * Responds to a query, immediately or later.
     *
     * @param payload the query payload
     * @param response receives the encoded response on the pool's thread; not called if there is no response
     */
    void respond(Bytes payload, Consumer<byte[]> response);
}
