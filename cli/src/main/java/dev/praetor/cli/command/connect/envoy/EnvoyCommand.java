package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Loopback;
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
import dev.praetor.envoy.bootstrap.BootstrapOptions;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.EnvoyJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** {@code connect envoy}: generates the bootstrap of a sidecar or gateway, and prints it or runs Envoy with it. */
public final class EnvoyCommand implements Command {
    private final ClientFlags http = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(true);
    private final FlagSet own = new FlagSet();
    private final XdsFlags xds = new XdsFlags(own);
    private final MetricsFlags metrics = new MetricsFlags(own);
    private final GatewayFlags gateway = new GatewayFlags(own);
    private final Setting<String> proxyId =
            own.string("proxy-id", "", "Service ID of the proxy. Defaults to CONNECT_PROXY_ID.");
    private final Setting<String> sidecarFor = own.string(
            "sidecar-for",
            "",
            "ID of the service instance whose only sidecar to run. Defaults to CONNECT_SIDECAR_FOR.");
    private final Setting<String> nodeName = own.string(
            "node-name", "", "Node on which the proxy is registered, if it is not the agent's. Requires -proxy-id.");
    private final Setting<Boolean> printOnly =
            own.bool("bootstrap", "Prints the bootstrap, which contains the ACL token, instead of running Envoy.");
    private final Setting<String> binary =
            own.string("envoy-binary", "", "Path of the Envoy binary. Defaults to envoy on the PATH.");
    private final Setting<Boolean> skipVersionCheck =
            own.bool("ignore-envoy-compatibility", "If `true`, runs Envoy without checking its version.");
    private final Setting<String> adminBind = own.string(
            "admin-bind",
            "localhost:19000",
            "Address of Envoy's admin interface, which has no authentication. By default, a proxy with an IPv6 address"
                    + " uses ::1.");
    private final Setting<String> adminLog = own.string(
            "admin-access-log-path",
            "/dev/null",
            "Deprecated: use AccessLogs in proxy-defaults. Access log of the admin interface.");
    private final Setting<Boolean> noCentralConfig =
            own.bool("no-central-config", "Ignores the bootstrap keys in the proxy's Config.");
    private final Setting<Boolean> omitDeprecatedTags =
            own.bool("omit-deprecated-tags", "Omits the metric tags that consul.destination.* replaced.");
    private final Setting<Boolean> verbose =
            own.bool("enable-config-gen-logging", "Logs which proxy and agent address the bootstrap uses.");

    public EnvoyCommand() {
        own.string("envoy-version", "", "Ignored. The bootstrap is the same for all supported versions of Envoy.");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> envoyArguments =
                CommandSetup.parse(arguments, own.and(http.flags()).and(scope.tenancyFlags()), terminal);
        try {

            String bootstrap = bootstrap(terminal);
            if (printOnly.get()) {
                terminal.out().println(bootstrap);
                return 0;
            }
            EnvoyProcess envoy = new EnvoyProcess(binary.get().isEmpty() ? "envoy" : binary.get(), terminal);
            if (!skipVersionCheck.get()) {
                envoy.checkVersion();
            }
            return envoy.run(bootstrap, envoyArguments);
        } catch (ClientException | UnavailableException | EncodingException e) {
            return terminal.fail(e.getMessage());
        }
    }

    private String bootstrap(Terminal terminal) throws ClientException {
        String id = XdsFlags.orVariable(proxyId, "CONNECT_PROXY_ID", terminal);
        String service = XdsFlags.orVariable(sidecarFor, "CONNECT_SIDECAR_FOR", terminal);
        if (!nodeName.get().isEmpty() && id.isEmpty()) {
            throw new ClientException("'-node-name' requires '-proxy-id'");
        }
        gateway.validate(nodeName.get());
        if (id.isEmpty() && service.isEmpty() && gateway.kind().isEmpty()) {
            throw new ClientException("No proxy ID specified. One of -proxy-id, -sidecar-for, or -gateway is required");
        }
        BootstrapOptions.Prometheus prometheus = metrics.prometheus();
        Authority admin = XdsFlags.resolveHost(adminBind.get());
        if (adminLog.isGiven()) {
            terminal.error()
                    .println(
                            "Warning: -admin-access-log-path is deprecated. Set AccessLogs in proxy-defaults instead.");
        }
        ConsulClient agent = http.connect(terminal);
        UnaryOperator<Target> scoped = target -> scope.applyScope(target, terminal);
        String cluster = gateway.service();
        if (gateway.registers()) {
            id = id.isEmpty() ? gateway.service() : id;
            register(agent, id, scoped, terminal);
        } else if (id.isEmpty() && !service.isEmpty()) {
            id = ProxyRegistration.sidecarOf(agent, service, scoped);
        } else if (id.isEmpty()) {
            ProxyRegistration found = ProxyRegistration.gatewayOf(agent, gateway.kind(), scoped);
            id = found.id();
            cluster = found.service();
        }
        ProxyRegistration proxy = fetchProxy(agent, id, scoped);
        if (proxy.isSidecar()) {
            cluster = proxy.service();
        }
        Authority ready = metrics.ready();
        BootstrapOptions options = new BootstrapOptions(
                id,
                cluster.isEmpty() ? id : cluster,
                proxy.service(),
                proxy.datacenter(),
                nodeName.get(),
                xds.resolve(agent, http, proxy.hasIpv6Address(), terminal),
                // Envoy exits if it cannot bind its admin interface.
                !adminBind.isGiven() && proxy.hasIpv6Address() && Loopback.hasIpv6()
                        ? new Authority(Addresses.IPV6_LOOPBACK, admin.port())
                        : admin,
                adminLog.get().isEmpty() ? "/dev/null" : adminLog.get(),
                proxy.accessLogs(),
                ready == null ? gateway.ready() : ready,
                prometheus,
                omitDeprecatedTags.get());
        if (verbose.get()) {
            terminal.error()
                    .println("Generating the bootstrap of proxy " + GoQuote.quote(id) + " for service "
                            + GoQuote.quote(options.service()) + " with the xDS address "
                            + options.agent().address());
        }
        return Bootstraps.json(
                options, noCentralConfig.get() ? Map.of() : proxy.config().fields(), terminal.environment());
    }

    private void register(ConsulClient agent, String id, UnaryOperator<Target> scoped, Terminal terminal)
            throws ClientException {
        byte[] body = EnvoyJson.write(gateway.registration(id)).getBytes(StandardCharsets.UTF_8);
        try {
            agent.put(scoped.apply(new Target("/v1/agent/service/register")), body)
                    .requireSuccess();
        } catch (ClientException e) {
            throw new ClientException(
                    "Error registering service " + GoQuote.quote(gateway.service()) + ": " + e.getMessage());
        }
        if (!printOnly.get()) {
            terminal.out().println("Registered service: " + gateway.service());
        }
    }

    private ProxyRegistration fetchProxy(ConsulClient agent, String id, UnaryOperator<Target> scoped)
            throws ClientException {
        ProxyRegistration proxy;
        try {
            proxy = ProxyRegistration.fetch(agent, nodeName.get(), id, scoped);
        } catch (ClientException e) {
            throw new ClientException("failed fetch proxy config from local agent: " + e.getMessage());
        }
        if (!proxy.isSidecar() && !proxy.kind().endsWith("-gateway")) {
            throw new ClientException("service is not a Connect proxy or gateway");
        }
        return proxy;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor connect envoy [options] [-- pass-through options]

              Runs Envoy as a sidecar or gateway. The binary is found on the PATH unless
              -envoy-binary names it. Options after -- are passed to Envoy.

                  $ praetor connect envoy -sidecar-for web
                  $ praetor connect envoy -sidecar-for web -- --log-level debug
                  $ praetor connect envoy -gateway mesh -register -address 10.0.0.5:8443

              The ACL token needs service:write on the service. Envoy receives it through a
              named pipe, so it is never written to disk. To start Envoy yourself:

                  $ praetor connect envoy -sidecar-for web -bootstrap > envoy.json\
            """, http.flags(), own)
                + "\n\nSubcommands:\n    pipe-bootstrap    Copies a bootstrap from standard input to a named pipe";
    }
}
