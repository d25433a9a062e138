package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A query to send.
 *
 * @param filters selects the members (see {@link QueryFilters}); empty selects all
 * @param relayFactor the number of members that relay each response in addition to the direct reply
 * @param timeout how long to collect responses; {@code null} for the default
 */
record SerfQuery(
        String name,
        Bytes payload,
        List<Bytes> filters,
        int relayFactor,
        @Nullable Duration timeout) {

    /** Creates a query for all members. */
    SerfQuery(String name, Bytes payload, int relayFactor) {
        this(name, payload, List.of(), relayFactor, null);
    }

    /** Collects the responses to a query. Called on the pool's thread. */
    interface ResponseCollector extends Consumer<Response> {

        /** Returns whether enough responses have arrived. */
        boolean isComplete();

        /** Called when the query times out or is complete. */
        void done();
    }

    /** One member's response. */
    record Response(String from, Bytes payload) {}
}
