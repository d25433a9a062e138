package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Function;

/** Restores user snapshots on a {@link TestServer}, on the calling thread. */
public final class TestRestores {

    private TestRestores() {}

    /** Saves the leader's state and restores it. */
    public static void restoreCurrentState(TestServer leader) {
        restore(leader, leader);
    }

    /** Saves the state of any server, and restores it on a leader. */
    public static void restore(TestServer source, TestServer leader) {
        restore(source.node.consensus().snapshot(), leader);
    }

    public static void restore(StateSnapshot source, TestServer leader) {
        restore(source, leader, state -> new RestoreSteps("test", state));
    }

    /** Replaces the leader's state with a copy, as a takeover does. */
    public static void takeOverCurrentState(TestServer leader) {
        restore(leader.node.consensus().snapshot(), leader, state -> RestoreSteps.forTakeover("test", state, ca -> ca));
    }

    private static void restore(StateSnapshot source, TestServer leader, Function<InputStream, RestoreSteps> steps) {
        Consensus consensus = leader.node.consensus();
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        try {
            StateStreamWriter.write(source, saved);
            new RestoreProposals(consensus, consensus.leadership().term())
                    .restore(steps.apply(new ByteArrayInputStream(saved.toByteArray())));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
