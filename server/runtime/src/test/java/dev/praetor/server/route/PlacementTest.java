package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.dispatch.StreamTokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PlacementTest {

    private static final Routing<QueryOptions> READ = Routing.read(request -> "", request -> request);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final LeaderHold hold =
            new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), false, () -> true);
    private final Placement placement = new Placement("dc1", hold);
    private final List<Outcome<String>> outcomes = new ArrayList<>();
    private int attempts;

    private Reply<String> failOnce() {
        attempts++;
        if (attempts == 1) {
            throw new TryAgainException("too early");
        }
        return Reply.of("done");
    }

    @Test
    void forwardsRequestForAnotherDatacenter() {
        Routing<String> write = Routing.write(datacenter -> datacenter, _ -> "");
        placement
                .dispatch(write, "dc2", this::failOnce, this::failOnce, name -> Reply.of("at " + name))
                .whenDone(outcomes::add);
        assertThat(outcomes).containsExactly(new Outcome.Success<>("at dc2"));
        assertThat(attempts).isZero();
    }

    @Test
    void streamWaitsForAServerThatCatchesUpButNotForAStalledDisk() {
        LeaderHold follower =
                new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), true, () -> false);
        follower.leadership(false, true);
        StreamAdmission admission = new StreamAdmission(
                () -> true,
                new Placement("dc1", follower),
                new GuardedCalls(TokenResolver.OFF, () -> true),
                new StreamTokens(TokenResolver.OFF, timers, Runnable::run));
        Runnable subscribe =
                () -> admission.admit("", "", _ -> {}).map(_ -> "admitted").whenDone(outcomes::add);

        subscribe.run();
        assertThat(outcomes).isEmpty();

        follower.setBypassed(true);
        subscribe.run();
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Failure.class);
    }

    @Test
    void forwardsStaleReadsUntilTheServerHasCaughtUp() {
        AtomicBoolean caughtUp = new AtomicBoolean();
        LeaderHold joining =
                new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), true, caughtUp::get);
        Runnable read = () -> new Placement("dc1", joining)
                .dispatch(
                        READ,
                        new QueryOptionsBuilder().allowStale(true).build(),
                        () -> Reply.of("local"),
                        () -> Reply.of("leader"),
                        Reply::of)
                .whenDone(outcomes::add);

        read.run();
        joining.leadership(false, true);
        caughtUp.set(true);
        joining.leadership(false, false);
        read.run();

        assertThat(outcomes).containsExactly(new Outcome.Success<>("leader"), new Outcome.Success<>("local"));
    }

    @Test
    void retriesReadThatCannotBeServedYet() {
        hold.leadership(true, true);
        for (boolean stale : new boolean[] {true, false}) {
            attempts = 0;
            outcomes.clear();
            QueryOptions request = new QueryOptionsBuilder().allowStale(stale).build();
            placement
                    .dispatch(READ, request, this::failOnce, this::failOnce, Reply::of)
                    .whenDone(outcomes::add);
            timers.advance(Duration.ofSeconds(1));
            assertThat(outcomes).containsExactly(new Outcome.Success<>("done"));
            assertThat(attempts).isEqualTo(2);
        }
    }

    @Test
    void forwardsDefaultReadWhoseLeadershipCheckFails() {
        LeaderHold forwarding =
                new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), true, () -> true);
        forwarding.leadership(true, true);
        new Placement("dc1", forwarding)
                .dispatch(
                        READ,
                        new QueryOptionsBuilder().build(),
                        () -> Reply.failed(new NotLeaderException("deposed")),
                        () -> Reply.of("from the new leader"),
                        Reply::of)
                .whenDone(outcomes::add);

        forwarding.leadership(false, true);
        timers.advance(Duration.ofSeconds(1));

        assertThat(outcomes).containsExactly(new Outcome.Success<>("from the new leader"));
    }
}
