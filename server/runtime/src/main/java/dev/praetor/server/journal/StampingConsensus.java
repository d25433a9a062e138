package dev.praetor.server.journal;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.history.Author;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.Stamp;

/** Stamps every proposal with the leader's time and its author. Thread-safe. */
public final class StampingConsensus extends ForwardingConsensus {

    private final String nodeName;
    private final Clock clock;
    private final Journal journal;

    public StampingConsensus(Consensus raft, String nodeName, Clock clock, Journal journal) {
        super(raft);
        this.nodeName = nodeName;
        this.clock = clock;
        this.journal = journal;
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        Stamp authored = command.stamp();
        long millis = ClockSteps.next(journal.latestMillis(), clock.wallMillis());
        Stamp stamp = new Stamp(
                millis,
                authored == null ? Author.CLUSTER : authored.author(),
                leadership().term(),
                nodeName,
                command.ticket());
        return super.apply(command.stamped(stamp), expectedTerm);
    }
}
