package dev.praetor.server.snapshot;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.history.Author;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.RestoreSteps;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Proposes the steps of a restore within one term, a few at a time, and aborts the restore if a step fails. Owned by
 * the restoring thread, which blocks.
 */
public final class RestoreProposals {

    /** The maximum number of steps in flight, since their contents are held in memory. */
    private static final int MAX_IN_FLIGHT = 8;

    /** The estimated memory of one step, in the log and as rows. */
    private static final long STEP_BYTES = 512 * 1024;

    /** The estimated memory of a second row and its tree nodes, which share the key and the value. */
    private static final long REINDEXED_KEY_BYTES = 192;

    private final Consensus consensus;
    private final long term;
    private final Author author;
    private final ArrayDeque<CompletableFuture<Outcome<Submission>>> inFlight = new ArrayDeque<>();

    /**
     * @param consensus the leader's Raft node
     * @param term the leader's term; nothing is proposed in a later term
     */
    public RestoreProposals(Consensus consensus, long term) {
        this(consensus, term, Author.CLUSTER);
    }

    /** Like the other constructor, for a restore that history attributes to a client. */
    public RestoreProposals(Consensus consensus, long term, Author author) {
        this.author = author;
        this.consensus = consensus;
        this.term = term;
    }

    /**
     * Replicates a state through the log. The state is in effect when this returns.
     *
     * @throws IOException on failure; nothing has changed unless the message says that the outcome is unknown
     */
    public void restore(String id, InputStream state) throws IOException {
        restore(new RestoreSteps(id, state));
    }

    /** Like {@link #restore(String, InputStream)}, for prepared steps. */
    public void restore(RestoreSteps steps) throws IOException {
        boolean done = false;
        try {
            for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
                if (step.op().equals(RestoreRequest.COMMIT)) {
                    await(0);
                }
                requireHeadroom(step, steps);
                propose(step);
                await(MAX_IN_FLIGHT - 1);
            }
            await(0);
            done = true;
        } finally {
            if (!done) {
                propose(steps.abort());
            }
        }
    }

    /**
     * The new state is built alongside the old one, so an oversized snapshot must be aborted before it fills the heap.
     * A small snapshot is always restored, because it may be the way to recover from a full heap.
     */
    private static void requireHeadroom(RestoreRequest step, RestoreSteps steps) throws IOException {
        long bytes = step.op().equals(RestoreRequest.COMMIT)
                ? steps.reindexedKeys() * REINDEXED_KEY_BYTES
                : MAX_IN_FLIGHT * STEP_BYTES;
        if (step.sequence() <= MAX_IN_FLIGHT || bytes == 0) {
            return;
        }
        try {
            Headroom.PROCESS.require(bytes, "restoring the snapshot");
        } catch (MemoryLimitException full) {
            throw new IOException(full.getMessage(), full);
        }
    }

    private void propose(RestoreRequest step) {
        CompletableFuture<Outcome<Submission>> outcome = new CompletableFuture<>();
        inFlight.add(outcome);
        consensus.apply(new Command(MessageType.RESTORE, step).by(author), term).whenDone(outcome::complete);
    }

    /** Waits until no more than the given number of steps are in flight. */
    private void await(int limit) throws IOException {
        while (inFlight.size() > limit) {
            Outcome<Submission> outcome;
            try {
                outcome = inFlight.remove().get();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IOException("the server is shutting down", stopped);
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            }
            String error = Submission.error(outcome);
            if (!error.isEmpty()) {
                throw new IOException(error, new RpcException(Submission.code(outcome), error));
            }
        }
    }
}
