package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.agent.http.BindErrors;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The DNS listeners: UDP and TCP on every configured address (cli.md section 1.6). Used only by the agent's owner. */
final class DnsPort {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Logger dnsLog = LoggerFactory.getLogger("agent.dns");

    private final DnsServer server;
    private final List<InetSocketAddress> bound = new ArrayList<>();

    private DnsPort(DnsServer server) {
        this.server = server;
    }

    static DnsServer install(AgentContext agent, DnsSettings initial, AgentCache cache) {
        String node = agent.config.node().name();
        Router router = agent.router.forDns();
        DnsServer server = new DnsServer(
                initial, router, agent.tokens::ofDns, cache, agent.metrics, node, agent.clock, agent.timers);
        DnsPort port = new DnsPort(server);
        agent.lifecycle.onStart(Start.LISTEN, () -> port.open(agent.config.network()));
        agent.lifecycle.onValidatedReload(changed -> {
            DnsSettings settings = settings(agent.config, changed, "Failed reloading dns config : ");
            return () -> server.configure(settings);
        });
        agent.lifecycle.onStop(Stop.SERVICES, port::close);
        return server;
    }

    /** Blocks while resolving recursor host names. */
    static DnsSettings settings(RuntimeConfig startup, RuntimeConfig changed, String errorPrefix)
            throws StartException {
        try {
            return DnsSettings.of(startup, changed);
        } catch (ConfigException e) {
            throw new StartException(errorPrefix + e.text());
        }
    }

    /** Binds the configured addresses and reports all failures in one exception. */
    private void open(NetworkConfig network) throws StartException {
        List<String> errors = new ArrayList<>();
        for (String host : network.dns()) {
            InetSocketAddress address =
                    new InetSocketAddress(GoAddress.of(host), network.ports().dns());
            open("udp", address, server::bindUdp, errors);
            open("tcp", address, server::bindTcp, errors);
        }
        if (errors.isEmpty()) {
            return;
        }
        StringBuilder message = new StringBuilder();
        message.append(errors.size()).append(errors.size() == 1 ? " error occurred:" : " errors occurred:");
        errors.forEach(error -> message.append("\n\t* ").append(error));
        throw new StartException(message.append("\n\n").toString());
    }

    @FunctionalInterface
    private interface Binding {
        InetSocketAddress bind(InetSocketAddress address) throws IOException;
    }

    private void open(String network, InetSocketAddress address, Binding binding, List<String> errors) {
        String hostPort = GoHostPort.join(address.getHostString(), address.getPort());
        try {
            InetSocketAddress boundAddress = binding.bind(address);
            if (network.equals("udp")) {
                bound.add(boundAddress);
            }
            LOG.atInfo()
                    .addKeyValue("address", hostPort)
                    .addKeyValue("network", network)
                    .log("Started DNS server");
        } catch (IOException e) {
            errors.add("listen " + network + " " + hostPort + ": bind: " + BindErrors.reason(e));
        }
    }

    private void close() {
        for (InetSocketAddress address : bound) {
            for (String network : List.of("udp", "tcp")) {
                dnsLog.atInfo()
                        .addKeyValue("protocol", "DNS")
                        .addKeyValue("address", GoHostPort.join(address.getHostString(), address.getPort()))
                        .addKeyValue("network", network)
                        .log("Stopping server");
            }
        }
        bound.clear();
        server.close();
    }
}
