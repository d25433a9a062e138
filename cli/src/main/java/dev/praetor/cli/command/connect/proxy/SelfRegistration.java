package dev.praetor.cli.command.connect.proxy;

import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a proxy registered with the agent, with a TTL check ({@code -register}). Owned by one thread. */
final class SelfRegistration implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy.register");
    private static final Duration TTL = Duration.ofSeconds(30);

    private final ConsulClient agent;
    private final String id;
    private final byte[] definition;
    private final Thread heartbeats = Thread.ofVirtual().unstarted(this::run);

    SelfRegistration(ConsulClient agent, String service, ProxyConfig.Endpoint address, String suffix) {
        this.agent = agent;
        this.id = service + "-proxy" + (suffix.isEmpty() ? "" : "-" + suffix);
        this.definition = IndentedJson.compact(Map.of(
                "Kind",
                "connect-proxy",
                "ID",
                id,
                "Name",
                service + "-proxy",
                "Address",
                address.host(),
                "Port",
                (long) address.port(),
                "Proxy",
                Map.of("DestinationServiceName", service),
                "Check",
                Map.of(
                        "CheckID",
                        id + "-ttl",
                        "Name",
                        "proxy heartbeat",
                        "TTL",
                        GoDuration.format(TTL),
                        "Status",
                        HealthCheck.PASSING)));
    }

    void start() {
        heartbeats.start();
    }

    private void run() {
        boolean registered = false;
        while (true) {
            registered = (registered && put(new Target("/v1/agent/check/pass/", id + "-ttl"), new byte[0]))
                    || put(new Target("/v1/agent/service/register"), definition);
            try {
                Thread.sleep(TTL.dividedBy(3));
            } catch (InterruptedException stop) {
                return;
            }
        }
    }

    private boolean put(Target target, byte[] body) {
        try {
            agent.put(target, body).requireSuccess();
            return true;
        } catch (ClientException e) {
            LOG.atWarn()
                    .addKeyValue("path", target)
                    .addKeyValue("error", e.getMessage())
                    .log("Failed to update the registration");
            return false;
        }
    }

    /** Deregisters the proxy. */
    @Override
    public void close() {
        heartbeats.interrupt();
        try {
            heartbeats.join(TTL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        put(new Target("/v1/agent/service/deregister/", id), new byte[0]);
    }
}
