package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StreamActivityTest {

    @Test
    void aNewStreamWaitsForAllProposalsOfTheEarlierOne() {
        StreamActivity activity = new StreamActivity();
        AtomicInteger started = new AtomicInteger();
        activity.afterProposals(started::incrementAndGet);
        assertThat(started).hasValue(1);

        activity.proposalStarted();
        activity.proposalStarted();
        activity.afterProposals(started::incrementAndGet);
        activity.proposalFinished();
        assertThat(started).hasValue(1);
        activity.proposalFinished();
        assertThat(started).hasValue(2);

        activity.proposalStarted();
        activity.proposalFinished();
        assertThat(started).hasValue(2);
    }
}
