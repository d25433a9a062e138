package dev.praetor.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Failure handling in the watch loop. The tests stop the loop during the pause after a failure. */
class WatchLoopTest {

    private final List<String> failures = new ArrayList<>();

    private void run(WatchSource source) throws Exception {
        WatchPlan plan = WatchPlan.parse(new TreeMap<>(Map.of("type", "services")));
        new WatchLoop(plan, source, new WatchLoop.Handler() {
                    @Override
                    public boolean changed(String index, byte[] result) {
                        throw new IllegalStateException("handler broke");
                    }

                    @Override
                    public void failed(String error, Duration pause) {
                        failures.add(error + " " + pause.toSeconds());
                        Thread.currentThread().interrupt();
                    }
                })
                .run();
    }

    @Test
    void retriesWhenTheSourceThrows() {
        assertThatThrownBy(() -> run((plan, last) -> {
                    throw new IllegalStateException("source broke");
                }))
                .isInstanceOf(InterruptedException.class);
        assertThat(failures).containsExactly("java.lang.IllegalStateException: source broke 5");
    }

    @Test
    void continuesWhenTheHandlerThrows() {
        WatchResponse response = new WatchResponse(200, "7", "", "{}".getBytes(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> run((plan, last) -> response)).isInstanceOf(InterruptedException.class);
        assertThat(failures).containsExactly("java.lang.IllegalStateException: handler broke 5");
    }
}
