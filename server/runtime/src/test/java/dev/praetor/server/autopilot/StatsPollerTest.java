package dev.praetor.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.task.Tasks;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StatsPollerTest {

    @Test
    void keepsServingCallersWhenARoundOrAQueryThrows() {
        long failuresBefore = Tasks.failures().getOrDefault("autopilot", 0L);
        AtomicInteger rounds = new AtomicInteger();
        StatsPoller poller = new StatsPoller(
                (_, _) -> {
                    throw new IllegalStateException("query");
                },
                Runnable::run,
                new StatsPoller.Round() {
                    @Override
                    public List<KnownServer> begin() {
                        if (rounds.incrementAndGet() == 1) {
                            throw new IllegalStateException("begin");
                        }
                        return List.of(KnownServer.unknownToGossip("a", "127.0.0.1:8300", false));
                    }

                    @Override
                    public void end() {
                        throw new IllegalStateException("end");
                    }
                });
        AtomicInteger served = new AtomicInteger();

        poller.poll(served::incrementAndGet);
        poller.poll(served::incrementAndGet);

        assertThat(served).hasValue(2);
        assertThat(poller.unresponsive()).containsExactly("a");
        assertThat(Tasks.failures().get("autopilot")).isGreaterThanOrEqualTo(failuresBefore + 4);
    }
}
