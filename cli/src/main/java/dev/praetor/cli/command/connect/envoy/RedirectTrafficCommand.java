package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.Lists;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** {@code connect redirect-traffic}: installs the firewall rules of a transparent proxy. */
public final class RedirectTrafficCommand implements Command {
    private final ClientFlags http = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(true);
    private final FlagSet own = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> uid =
            own.string("proxy-uid", "", "User ID of the proxy, whose traffic is not redirected. Required.");
    private final Setting<String> proxyId =
            own.string("proxy-id", "", "Service ID of the proxy, from whose registration the ports are read.");
    private final Setting<String> nodeName =
            own.string("node-name", "", "Node on which the proxy is registered, if it is not the agent's.");
    private final Setting<Long> inboundPort =
            own.integer("proxy-inbound-port", 0, "Port of the proxy's public listener.");
    private final Setting<Long> outboundPort = own.integer(
            "proxy-outbound-port", Redirection.DEFAULT_OUTBOUND_PORT, "Port of the proxy's outbound listener.");
    private final Setting<String> dnsIp = own.string("consul-dns-ip", "", "IP address to redirect DNS queries to.");
    private final Setting<Long> dnsPort = own.integer("consul-dns-port", 0, "Port to redirect DNS queries to.");
    private final Setting<List<String>> skipInbound =
            own.list("exclude-inbound-port", "Inbound port that bypasses the proxy. Repeatable.");
    private final Setting<List<String>> skipOutbound =
            own.list("exclude-outbound-port", "Outbound port that bypasses the proxy. Repeatable.");
    private final Setting<List<String>> skipCidrs =
            own.list("exclude-outbound-cidr", "Destination range that bypasses the proxy. Repeatable.");
    private final Setting<List<String>> skipUids =
            own.list("exclude-uid", "User ID whose traffic bypasses the proxy. Repeatable.");
    private final Setting<String> namespace = own.string(
            "netns", "", "Path of the network namespace to change, such as /var/run/netns/web. Requires nsenter.");
    private final Setting<Boolean> ipv6 = own.bool(
            "ipv6", "Redirects IPv6 as well as IPv4. Defaults to true unless IPv6 is disabled in the namespace.");

    public RedirectTrafficCommand() {
        own.extensions("ipv6");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        parse(arguments, terminal);
        try {
            Firewall firewall = new Firewall(namespace.get());
            firewall.install(redirection(terminal, firewall::hasIpv6));
        } catch (ClientException | UnavailableException e) {
            return terminal.fail("==> " + e.getMessage());
        } catch (IOException e) {
            return terminal.fail("==> Error setting up traffic redirection rules: " + e.getMessage());
        }
        terminal.out().println("    Successfully applied traffic redirection rules");
        return 0;
    }

    void parse(List<String> arguments, Terminal terminal) {
        CommandSetup.parse(arguments, own.and(http.flags()).and(scope.tenancyFlags()), terminal);
    }

    /** Reads the flags and the proxy's registration. Changes nothing. */
    Redirection redirection(Terminal terminal, BooleanSupplier hasIpv6) throws ClientException {
        int inbound = Ports.parse("-proxy-inbound-port", inboundPort.get());
        int outbound = Ports.parse("-proxy-outbound-port", outboundPort.get());
        if (uid.get().isEmpty()) {
            throw new ClientException("-proxy-uid is required");
        }
        boolean usesIpv6 = ipv6.isGiven() ? ipv6.get() : hasIpv6.getAsBoolean();
        if (proxyId.get().isEmpty()) {
            if (inbound == 0) {
                throw new ClientException("either -proxy-id or -proxy-inbound-port are required");
            }
            return redirection(inbound, outbound, List.of(), usesIpv6);
        }
        if (inbound != 0 || outbound != Redirection.DEFAULT_OUTBOUND_PORT) {
            throw new ClientException(
                    "-proxy-inbound-port or -proxy-outbound-port cannot be provided together with -proxy-id.");
        }
        ConsulClient agent = http.connect(terminal);
        UnaryOperator<Target> scoped = target -> scope.applyScope(target, terminal);
        ProxyRegistration proxy = ProxyRegistration.fetch(agent, nodeName.get(), proxyId.get(), scoped);
        if (!proxy.isSidecar()) {
            throw new ClientException("service " + proxyId.get() + " is not a proxy service");
        }
        int bindPort = Ports.parse("bind_port", proxy.config().get("bind_port"));
        inbound = bindPort != 0 ? bindPort : Ports.parse("Port", proxy.fields().get("Port"));
        if (inbound == 0) {
            throw new ClientException("proxy " + proxyId.get() + " has no port");
        }
        Message transparent = ProxyRegistration.object(proxy.proxy().get("TransparentProxy"));
        outbound = Ports.parse("OutboundListenerPort", transparent.get("OutboundListenerPort"));
        return redirection(inbound, outbound, plaintextPorts(proxy, agent, scoped), usesIpv6);
    }

    private Redirection redirection(int inbound, int outbound, List<String> plaintextPorts, boolean usesIpv6)
            throws ClientException {
        InetAddress dns = dnsIp.get().isEmpty() ? null : RuleValues.ip("-consul-dns-ip", dnsIp.get());
        if (dns instanceof Inet6Address && ipv6.isGiven() && !ipv6.get()) {
            throw new ClientException("-consul-dns-ip " + dnsIp.get() + " is an IPv6 address; remove -ipv6=false");
        }
        List<String> users = new ArrayList<>();
        for (String user : skipUids.get()) {
            users.add(RuleValues.user("-exclude-uid", user));
        }
        return new Redirection(
                RuleValues.user("-proxy-uid", uid.get()),
                inbound,
                outbound == 0 ? Redirection.DEFAULT_OUTBOUND_PORT : outbound,
                usesIpv6 || dns instanceof Inet6Address,
                dns,
                Ports.parse("-consul-dns-port", dnsPort.get()),
                new Redirection.Exclusions(
                        RuleValues.ports("-exclude-inbound-port", Lists.concat(plaintextPorts, skipInbound.get())),
                        RuleValues.ports("-exclude-outbound-port", skipOutbound.get()),
                        RuleValues.cidrs("-exclude-outbound-cidr", skipCidrs.get()),
                        users));
    }

    /** Returns the ports of the proxy's listeners for metrics, exposed paths and exposed checks. */
    private List<String> plaintextPorts(ProxyRegistration proxy, ConsulClient agent, UnaryOperator<Target> scoped)
            throws ClientException {
        List<Integer> ports = new ArrayList<>();
        for (String key : List.of("envoy_prometheus_bind_addr", "envoy_stats_bind_addr")) {
            String address = proxy.config().string(key);
            if (!address.isEmpty()) {
                ports.add(Authority.parse(key, address).port());
            }
        }
        Message expose = ProxyRegistration.object(proxy.proxy().get("Expose"));
        for (Message path : ProxyRegistration.objects(expose.get("Paths"))) {
            ports.add(Ports.parse("ListenerPort", path.get("ListenerPort")));
        }
        if (Boolean.TRUE.equals(expose.get("Checks"))) {
            for (Message check : nodeChecks(agent, scoped)) {
                if (check.string("ServiceID").equals(proxy.proxy().string("DestinationServiceID"))) {
                    ports.add(Ports.parse("ExposedPort", check.get("ExposedPort")));
                }
            }
        }
        return ports.stream()
                .filter(port -> port != 0)
                .distinct()
                .map(String::valueOf)
                .toList();
    }

    /** Returns the checks of the proxy's node. Service IDs are unique only within a node. */
    private List<Message> nodeChecks(ConsulClient agent, UnaryOperator<Target> scoped) throws ClientException {
        if (!nodeName.get().isEmpty()) {
            return ProxyRegistration.objects(agent.get(scoped.apply(new Target("/v1/health/node/", nodeName.get())))
                    .json());
        }
        Message byId = ProxyRegistration.object(
                agent.get(scoped.apply(new Target("/v1/agent/checks"))).json());
        return byId.fields().values().stream().map(ProxyRegistration::object).toList();
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor connect redirect-traffic [options]

              Installs firewall rules that send all inbound and outbound TCP traffic through
              a transparent proxy, in place of any that it installed before. Uses nft, or
              iptables if nft is not available. Requires the NET_ADMIN capability.

                  $ praetor connect redirect-traffic -proxy-uid 1234 -proxy-id web-sidecar-proxy
                  $ praetor connect redirect-traffic -proxy-uid 1234 -proxy-inbound-port 20000\
            """, http.flags(), own);
    }
}
