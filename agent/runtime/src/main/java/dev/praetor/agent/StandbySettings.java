package dev.praetor.agent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.config.ClusterValues;
import dev.praetor.agent.config.ComparedSettings;
import dev.praetor.agent.config.ReportedSettings;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.http.Connector;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.socket.Deadline;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.MismatchTag;
import dev.praetor.migration.settings.SettingsGuard;
import dev.praetor.migration.settings.SettingsSources;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.PlaintextProbe;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's part in comparing a standby's settings with Consul's. Thread-safe. */
final class StandbySettings implements SettingsSources, SettingsGuard.Listener {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    /** Short, because a firewall may drop the connection silently. */
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(2);

    private final AgentContext agent;
    private final GossipPools gossip;

    @GuardedBy("this")
    private @Nullable RuntimeConfig formatted;

    @GuardedBy("this")
    private Map<String, String> own = Map.of();

    StandbySettings(AgentContext agent, GossipPools gossip) {
        this.agent = agent;
        this.gossip = gossip;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A reload replaces the object.
    public synchronized Map<String, String> own() {
        RuntimeConfig current = agent.current();
        if (current != formatted) {
            formatted = current;
            own = ComparedSettings.report(agent.config, current, ClusterValues.of(current.settings()), false)
                    .effectiveValues();
        }
        return own;
    }

    @Override
    public boolean acceptsPlaintext(ServerAddress server) throws IOException {
        return PlaintextProbe.isAccepted(GoAddress.of(agent.config.network().bind()), server.address());
    }

    @Override
    public boolean consulHasPeering(String token) throws IOException {
        var list = new PeeringQuery(
                agent.config.node().datacenter(),
                "",
                "",
                new QueryOptionsBuilder().token(token).build());
        try {
            Replies.await(agent.router.call(PeeringMethods.LIST, list, Caller.SELF));
            return true;
        } catch (IOException failure) {
            if (ErrorCode.of(failure) != ErrorCode.PEERING_DISABLED) {
                throw failure;
            }
            return false;
        }
    }

    /**
     * Gossip does not carry a server's HTTP port, so this tries the standby's own, which was copied from Consul's
     * configuration. The token is never sent in plaintext over a network on which RPCs are encrypted.
     */
    @Override
    public Map<String, String> reportedBy(ServerMember server, String token) {
        int port = agent.config.network().ports().http();
        String secret = server.member().tag("acls").equals("1") ? token : "";
        boolean exposesSecret = !secret.isEmpty()
                && agent.tls.internal().usesTls(server.rpcAddress())
                && !server.address().getAddress().isLoopbackAddress();
        if (port <= 0 || exposesSecret) {
            return Map.of();
        }
        String address = GoAddress.text(new InetSocketAddress(server.address().getAddress(), port));
        try {
            if (get("http://" + address + "/v1/agent/self", secret) instanceof Map<?, ?> self
                    && self.get("Config") instanceof Map<?, ?> config
                    && server.id().equals(config.get("NodeID"))) {
                return ReportedSettings.parse(self.get("DebugConfig"));
            }
        } catch (IOException | JsonSyntaxException failure) {
            LOG.atDebug()
                    .addKeyValue("server", server.name())
                    .addKeyValue("error", failure.getMessage())
                    .log("failed to read the settings of a Consul server over HTTP");
        }
        return Map.of();
    }

    private @Nullable Object get(String url, String secret) throws IOException {
        WebRequest request = WebRequest.of(
                "GET", Url.parse(url), secret.isEmpty() ? Map.of() : Map.of("X-Consul-Token", List.of(secret)), "");
        try (Deadline deadline = new Deadline(agent.timers, HTTP_TIMEOUT)) {
            WebResponse response = WebResponse.read(
                    new Connector(ProxySettings.NONE, SharedTls.system())
                            .open(request.url(), deadline)
                            .send(request, ResponseLimits.DEFAULT),
                    WebResponse.MAX_BODY_BYTES);
            if (response.code() != 200) {
                throw new IOException(response.status());
            }
            return JsonTree.parse(response.body());
        }
    }

    @Override
    public void approve() {
        gossip.approveStandby();
    }

    @Override
    public void objects(String setting) {
        gossip.advertise(MismatchTag.TAG, setting);
    }

    /** Leaves first, so that the other members drop this server at once instead of waiting until it has failed. */
    @Override
    public void stop(String reason) {
        Pool wan = gossip.pools().wan();
        Reply<?> leftWan = wan == null ? Reply.done() : wan.leave();
        try {
            Replies.await(gossip.pools().lan().leave());
            Replies.await(leftWan);
        } catch (IOException failure) {
            LOG.atWarn().addKeyValue("error", failure.getMessage()).log("failed to leave the datacenter");
        } finally {
            agent.host.fatal().fatal(reason, null);
        }
    }
}
