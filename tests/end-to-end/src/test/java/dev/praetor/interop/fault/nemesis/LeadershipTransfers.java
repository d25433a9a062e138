package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.Layout;
import java.io.IOException;
import java.time.Duration;

/** Transfers leadership several times in quick succession. */
record LeadershipTransfers() implements Nemesis {

    @Override
    public String name() {
        return "leadership transfers";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() > 1;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        boolean transferred = false;
        for (int round = 0; round < 6; round++) {
            try (HttpConnection connection = cluster.connect(cluster.any(context.random()))) {
                HttpResponse response = connection.post("/v1/operator/raft/transfer-leader", "");
                context.print("transfer: " + response.body());
                transferred |= response.ok();
            } catch (IOException timeout) {
                context.print("transfer: no response");
            }
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(700));
        }
        return new Effect(transferred, "a transfer succeeded");
    }
}
