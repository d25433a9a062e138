package dev.praetor.agent.start;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.base.Build;
import dev.praetor.base.Version;

/** The banner that the agent prints before its log (cli.md section 1.5). */
public final class Banner {

    private static final int KEY_WIDTH = 22;

    private Banner() {}

    public static String of(RuntimeConfig config, String nodeId, boolean aclsEnabled, boolean allowsByDefault) {
        NetworkConfig network = config.network();
        NetworkConfig.Ports ports = network.ports();
        boolean server = config.node().server();
        boolean gossips = config.get(GossipKeys.LAN_ENABLED);
        Build build = Build.current();
        StringBuilder out = new StringBuilder();
        if (!build.runsAsConsul()) {
            out.append("==> Praetor " + build.version() + ", compatible with Consul " + Version.RELEASE + "\n");
        }
        // Tools wait for this line under either name.
        out.append("==> Starting Consul agent...\n");
        line(out, "Version", "'" + Version.RELEASE + "'");
        line(out, "Build Date", "'" + build.displayDate().replace('T', ' ').replace("Z", " +0000 UTC") + "'");
        if (!build.runsAsConsul()) {
            line(out, "Praetor", "'" + build.label() + "'");
        }
        line(out, "Node ID", "'" + nodeId + "'");
        line(out, "Node name", "'" + config.node().name() + "'");
        line(out, "Datacenter", "'" + config.node().datacenter() + "' (Segment: '" + (server ? "<all>" : "") + "')");
        line(out, "Server", server + " (Bootstrap: " + config.node().bootstrap() + ")");
        line(
                out,
                "Client Addr",
                "[" + String.join(" ", network.client()) + "] (HTTP: " + ports.http() + ", HTTPS: " + ports.https()
                        + ", gRPC: " + ports.grpc() + ", gRPC-TLS: " + ports.grpcTls() + ", DNS: " + ports.dns() + ")");
        line(
                out,
                "Cluster Addr",
                network.advertise()
                        + (gossips ? " (LAN: " + ports.serfLan() + ", WAN: " + ports.serfWan() + ")" : " (no gossip)"));
        if (gossips) {
            line(
                    out,
                    "Gossip Encryption",
                    Boolean.toString(!config.get(GossipKeys.ENCRYPT).isEmpty()));
        }
        line(
                out,
                "Auto-Encrypt-TLS",
                Boolean.toString(config.settings().get(EnrollmentKeys.AUTO_ENCRYPT_TLS)
                        || config.settings().get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)));
        line(out, "ACL Enabled", Boolean.toString(aclsEnabled));
        if (server) {
            line(out, "Reporting Enabled", "false");
        }
        line(out, "ACL Default Policy", allowsByDefault ? "allow" : "deny");
        TlsConfig tls = config.tls();
        line(out, "HTTPS TLS", incoming(tls.https()) + outgoing(tls.https()) + version(tls.https()));
        line(out, "gRPC TLS", incoming(tls.grpc()) + version(tls.grpc()));
        line(
                out,
                "Internal RPC TLS",
                incoming(tls.internalRpc()) + outgoing(tls.internalRpc()) + " (Verify Hostname: "
                        + tls.internalRpc().verifyServerHostname() + ")" + version(tls.internalRpc()));
        if (!build.runsAsConsul()) {
            line(
                    out,
                    "Web UI",
                    config.ui().isServed()
                            ? config.ui().url(network).orElse("not on a TCP port")
                            : "disabled (enable it with -ui)");
        }
        return out.append("\n==> Log data will now stream in as it occurs:\n\n").toString();
    }

    private static String incoming(TlsConfig.Listener listener) {
        return "Verify Incoming: " + listener.verifyIncoming();
    }

    private static String outgoing(TlsConfig.Listener listener) {
        return ", Verify Outgoing: " + listener.verifyOutgoing();
    }

    private static String version(TlsConfig.Listener listener) {
        return ", Min Version: " + listener.minimumVersion().configName();
    }

    private static void line(StringBuilder out, String key, String value) {
        out.append(" ".repeat(KEY_WIDTH - key.length()))
                .append(key)
                .append(": ")
                .append(value)
                .append('\n');
    }
}
