package dev.praetor.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/** A command that fails in training leaves its classes out of the cache, and nothing else would report that. */
final class StandInAgentTest {

    @Test
    void everyTrainedCommandSucceeds() throws IOException {
        StandInAgent agent = new StandInAgent();
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> agent.serve(listener));
            assertThat(CommandTraining.COMMANDS).allSatisfy(command -> {
                Run run = Run.of("127.0.0.1:" + listener.getLocalPort(), command.split(" ", -1));
                assertThat(run.error()).as(command).isEmpty();
                assertThat(run.code()).as(command).isZero();
            });
        }
    }
}
