package dev.praetor.agent.http.handler.catalog;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps local catalog data out of the response to a request with {@code ?peer=}. */
public final class PeerRows {

    private PeerRows() {}

    /**
     * Returns the rows that were imported from a peer, or all rows if the request names no peer. Servers of earlier
     * releases ignore the peer name and return local rows, and they may serve a request during a rolling upgrade.
     */
    public static <T> @Nullable List<T> filter(@Nullable List<T> rows, String peer, Function<T, String> peerOfRow) {
        if (peer.isEmpty() || rows == null) {
            return rows;
        }
        return rows.stream()
                .filter(row -> peerOfRow.apply(row).equalsIgnoreCase(peer))
                .toList();
    }
}
