package dev.praetor.server.watch;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.state.Indexed;
import dev.praetor.state.interest.Query;

/** Evaluates queries at the past point that {@link QueryOptions#at} names. Thread-safe and non-blocking. */
public interface PastReader {

    /** Returns the query's result at the point, with the point's index. */
    <T> Reply<Indexed<T>> read(Query<T> query, String point, QueryOptions options);
}
