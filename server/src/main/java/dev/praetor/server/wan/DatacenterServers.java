package dev.praetor.server.wan;

import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerRebalancer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** The servers of one remote datacenter, as a group for rebalancing. */
record DatacenterServers(Datacenters datacenters, String name, RandomGenerator random)
        implements ServerRebalancer.Servers {

    @Override
    public List<ServerAddress> shuffled() {
        List<ServerAddress> all = new ArrayList<>(datacenters.servers(name));
        Collections.shuffle(all, random);
        return all;
    }

    @Override
    public void prefer(ServerAddress server) {
        datacenters.markResponsive(server);
    }

    @Override
    public void noneResponded() {
        datacenters.markUnresponsive(name);
    }
}
