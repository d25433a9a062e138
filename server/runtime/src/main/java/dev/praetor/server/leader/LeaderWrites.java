package dev.praetor.server.leader;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Submits a task's writes within its term. Thread-safe. */
public final class LeaderWrites {

    private final Consensus consensus;

    public LeaderWrites(Consensus consensus) {
        this.consensus = consensus;
    }

    /**
     * Proposes a command. A failure is logged only if this server is still the leader, since tasks stop when the term
     * ends.
     *
     * @param done called once, on any thread, with whether the command was applied
     */
    public void write(long term, CommandType type, Record request, Logger log, String failure, Consumer<Boolean> done) {
        consensus.apply(new Command(type, request), term).whenDone(outcome -> {
            String error = Submission.error(outcome);
            if (!error.isEmpty() && isLeaderIn(term)) {
                log.atError().addKeyValue("error", error).log(failure);
            }
            done.accept(error.isEmpty());
        });
    }

    private boolean isLeaderIn(long term) {
        Leadership leadership = consensus.leadership();
        return leadership.leading() && leadership.term() == term;
    }
}
