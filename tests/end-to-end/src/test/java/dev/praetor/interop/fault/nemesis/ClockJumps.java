package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;

/** Makes each server's clock jump independently, by anything from milliseconds to a day. */
record ClockJumps() implements Nemesis {

    private static final int[] SECONDS = {0, 1, 10, 60, 3600, 86_400};

    @Override
    public String name() {
        return "clock jumps";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.faultyDisks();
    }

    @Override
    public boolean shiftsClocks() {
        return true;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        SplittableRandom random = context.random();
        Hits hits = Hits.of(cluster.servers());
        for (int jump = 0; jump < 3; jump++) {
            for (ServerProcess server : cluster.servers()) {
                Duration offset = Duration.ofSeconds(SECONDS[random.nextInt(SECONDS.length)])
                        .plusMillis(random.nextInt(1000))
                        .multipliedBy(random.nextBoolean() ? 1 : -1);
                context.print("clock of " + server.name() + " is wrong by " + offset);
                server.faults().orElseThrow().shiftClock(offset);
            }
            context.sleep(Duration.ofMillis(300), Duration.ofSeconds(2));
        }
        Effect effect = Effect.await(hits::haveAllGrown, "every server read a wrong time");
        cluster.servers().forEach(server -> server.faults().ifPresent(DiskAndClock::heal));
        return effect;
    }
}
