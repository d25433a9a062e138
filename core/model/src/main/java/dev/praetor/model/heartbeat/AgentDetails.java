package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.time.Duration;

/**
 * What an agent without gossip says about itself. A gossiping agent advertises the same values as its address and tags.
 *
 * @param address its advertised IP address, which no other agent has to be able to reach
 * @param build the Consul version that it reports
 * @param praetorBuild its own version and commit
 * @param enrollment the enrollment that its certificate names; empty if it was set up manually
 * @param reconnectTimeout how long it is kept after it fails; zero for the servers' {@code reconnect_timeout}
 */
@GoStruct("AgentDetails")
public record AgentDetails(
        String name,
        @Key("ID") String id,
        String address,
        String build,
        String praetorBuild,
        String enrollment,
        Duration reconnectTimeout) {

    /** Returns whether both describe the same agent, possibly before and after an upgrade. */
    public boolean isSameAgent(AgentDetails other) {
        return name.equals(other.name) && id.equals(other.id) && address.equals(other.address);
    }
}
