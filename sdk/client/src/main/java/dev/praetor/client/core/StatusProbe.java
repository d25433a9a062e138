package dev.praetor.client.core;

import dev.praetor.client.PraetorClient.Status;
import dev.praetor.client.PraetorException;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import java.time.Duration;

/** Implements the client's status check. */
final class StatusProbe {

    /** Leaves a margin so that a failed check still returns within one second. */
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    private StatusProbe() {}

    static Status of(Cluster cluster) {
        Agents agents = cluster.agents();
        Calls probeCalls = new Calls(
                new Agents(agents.thread(), agents.exchanges(), agents.addresses(), agents.reachability(), TIMEOUT));
        String leader = "";
        boolean reachable = true;
        try {
            Object response = probeCalls
                    .callExpectingSuccess(cluster.inDatacenter(Request.get("/v1/status/leader")), RetryPolicy.ALWAYS)
                    .json();
            reachable = response instanceof String;
            leader = response instanceof String address ? address : "";
        } catch (PraetorException unreachable) {
            reachable = false;
        }
        String address = agents.addresses().get(agents.addresses().latest()).toString();
        return new Status(reachable, address, leader, agents.reachability().outageDuration());
    }
}
