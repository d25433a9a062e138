package dev.praetor.mesh.source;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.protocol.Router;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What the mesh needs from its agent. All parts are thread-safe.
 *
 * @param address the agent's advertised LAN address
 * @param dnsDomains the DNS domain, followed by the alternative domain if there is one; each ends in a dot
 */
public record Environment(
        String node,
        String datacenter,
        String address,
        Proxy.AgentIpv6 ipv6,
        List<String> dnsDomains,
        DefaultPolicy defaultPolicy,
        Router router,
        Grants grants,
        Registrations registrations,
        Leaves leaves,
        Clock clock,
        Timers timers,
        RandomGenerator random) {}
