package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.RefusedException;
import dev.praetor.interop.agent.RealConsul;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link ClientApiContract} against a real Consul. */
@Tag("slow")
@Tag("consul")
final class ClientApiWithConsulTest extends ClientApiContract {
    @Override
    String executable() {
        return RealConsul.require().executable();
    }

    @Test
    void praetorFeaturesFailInsteadOfBeingIgnored() {
        admin.keys().put("present", "value");
        List<ThrowingCallable> calls = List.of(
                () -> admin.keys().put("lease", "value", Duration.ofMinutes(1)),
                () -> admin.at(Instant.now()).keys().get("present"),
                () -> admin.at(Instant.now()).keys().get("absent"),
                () -> admin.at(Instant.now()).services().all(),
                () -> admin.history().keys("present").list(),
                () -> admin.history().keys("present").follow(change -> {}).cancel(true),
                () -> admin.history().keys("present").rollBackTo(1));
        calls.forEach(call ->
                assertThatThrownBy(call).isInstanceOf(RefusedException.class).hasMessageContaining("Praetor"));
        assertThat(admin.keys().get("lease")).isEmpty();
    }
}
