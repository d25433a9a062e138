package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.server.TestServer;
import dev.praetor.state.modules.MessageType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class LeaderWritesTest {

    private final TestServer server = new TestServer();
    private final Consensus consensus = server.node.consensus();
    private final long term = consensus.leadership().term();
    private final LogSystem logs = new LogSystem();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<Boolean> done = new ArrayList<>();

    LeaderWritesTest() {
        logs.attach(Level.DEBUG, LogFormat.TEXT, log::writeBytes);
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Submits a write that the state machine rejects. */
    private void write() {
        KVSRequest unknown =
                new KVSRequest("", "no-such-operation", new DirEntryBuilder().build(), TestServer.NO_TOKEN);
        new LeaderWrites(consensus)
                .write(term, MessageType.KVS, unknown, logs.getLogger("agent.server"), "failed to write", done::add);
    }

    @Test
    void logsFailuresWhileLeader() {
        write();
        assertThat(done).containsExactly(false);
        assertThat(log.toString(StandardCharsets.UTF_8)).contains("[ERROR] agent.server: failed to write: error=");
    }

    @Test
    void logsNothingAfterShutdown() {
        consensus.close();
        write();
        assertThat(done).containsExactly(false);
        assertThat(log.size()).isZero();
    }
}
