package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.serf.message.QueryResponse;
import dev.praetor.model.wire.Unsigned;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A query from this member that is collecting responses, at most one per member. Confined to the pool's thread. */
final class RunningQuery {

    final @Unsigned long time;
    final @Unsigned long id;
    private final SerfQuery.ResponseCollector responses;
    private final Set<String> responded = new HashSet<>();
    private Timers.@Nullable Timeout deadline;
    private boolean done;

    RunningQuery(@Unsigned long time, @Unsigned long id, SerfQuery.ResponseCollector responses) {
        this.time = time;
        this.id = id;
        this.responses = responses;
    }

    void deadline(Timers.Timeout timeout) {
        deadline = timeout;
    }

    /** Handles a response and returns whether the query is now complete. */
    boolean onResponse(QueryResponse response) {
        if (done || response.isAcknowledgement() || !responded.add(response.from())) {
            return false;
        }
        Bytes payload = response.payload();
        responses.accept(new SerfQuery.Response(response.from(), payload == null ? Bytes.EMPTY : payload));
        return responses.isComplete();
    }

    void finish() {
        if (done) {
            return;
        }
        done = true;
        if (deadline != null) {
            deadline.cancel();
        }
        responses.done();
    }
}
