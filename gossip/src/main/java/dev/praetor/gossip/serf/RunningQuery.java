package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.serf.message.QueryAnswer;
import dev.praetor.model.wire.Unsigned;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A query from this member that is collecting responses, at most one per member. Confined to the pool's thread. */
final class RunningQuery {

    final @Unsigned long time;
    final @Unsigned long id;
    private final SerfQuery.Answers answers;
    private final Set<String> answered = new HashSet<>();
    private Timers.@Nullable Timeout deadline;
    private boolean done;

    RunningQuery(@Unsigned long time, @Unsigned long id, SerfQuery.Answers answers) {
        this.time = time;
        this.id = id;
        this.answers = answers;
    }

    void deadline(Timers.Timeout timeout) {
        deadline = timeout;
    }

    /** Handles a response and returns whether the query is now complete. */
    boolean take(QueryAnswer answer) {
        if (done || answer.isAcknowledgement() || !answered.add(answer.from())) {
            return false;
        }
        Bytes payload = answer.payload();
        answers.accept(new SerfQuery.Answer(answer.from(), payload == null ? Bytes.EMPTY : payload));
        return answers.isComplete();
    }

    void finish() {
        if (done) {
            return;
        }
        done = true;
        if (deadline != null) {
            deadline.cancel();
        }
        answers.done();
    }
}
