package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Restores user snapshots on a {@link TestServer}, on the calling thread. */
public final class TestRestores {

    private TestRestores() {}

    /** Saves the leader's state and restores it. */
    public static void restoreCurrentState(TestServer leader) {
        restore(leader, leader);
    }

    /** Saves the state of any server, and restores it on a leader. */
    public static void restore(TestServer source, TestServer leader) {
        Consensus consensus = leader.node.consensus();
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        try {
            StateStreamWriter.write(source.node.consensus().snapshot(), saved);
            new RestoreProposals(consensus, consensus.leadership().term())
                    .restore("test", new ByteArrayInputStream(saved.toByteArray()));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
