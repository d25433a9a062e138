package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import java.io.IOException;
import java.time.Duration;

/** Transfers leadership several times in quick succession. */
record LeadershipTransfers() implements Nemesis {

    @Override
    public String name() {
        return "leadership transfers";
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return cluster.servers().size() > 1;
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (int round = 0; round < 6; round++) {
            try (HttpConnection connection = cluster.connect(cluster.any(context.random()))) {
                context.print("transfer: "
                        + connection
                                .post("/v1/operator/raft/transfer-leader", "")
                                .body());
            } catch (IOException timeout) {
                context.print("transfer: no response");
            }
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(700));
        }
    }
}
