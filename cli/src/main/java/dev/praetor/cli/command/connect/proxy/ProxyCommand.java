package dev.praetor.cli.command.connect.proxy;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.start.Logs;
import dev.praetor.agent.start.StartException;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.command.connect.envoy.ProxyRegistration;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** {@code connect proxy}: runs the built-in proxy until it is interrupted. */
public final class ProxyCommand implements Command {

    private final FlagSet own = new FlagSet();
    private final Setting<String> sidecarFor =
            own.string("sidecar-for", "", "ID of the local service instance whose only sidecar this proxy is.");
    private final Setting<String> proxyId = own.string("proxy-id", "", "ID of the proxy on the local agent.");
    private final Setting<String> service =
            own.string("service", "", "Name of the service to represent, for a proxy configured with flags.");
    private final Setting<List<String>> upstreams = own.list(
            "upstream", "Makes a service available on a local port, as name:port or name:host:port. Can be repeated.");
    private final Setting<String> listen =
            own.string("listen", "", "Address of the public listener. Requires -service and -service-addr.");
    private final Setting<String> serviceAddress =
            own.string("service-addr", "", "Address of the local service that receives inbound connections.");
    private final Setting<Boolean> register =
            own.bool("register", "Registers the proxy with the local agent while it runs. Requires -listen.");
    private final Setting<String> registerId =
            own.string("register-id", "", "Suffix for the registered ID, to tell several proxies apart.");
    private final Setting<String> logLevel =
            own.string("log-level", "INFO", "Log level: trace, debug, info, warn or err.");
    private final Setting<Boolean> logJson = own.bool("log-json", "Prints each log line as a JSON object.");
    private final Setting<String> pprofAddress =
            own.string("pprof-addr", "", "Has no effect; accepted for compatibility.");
    private final ScopedRequests requests = ScopedRequests.forAgent(own);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (!rest.isEmpty()) {
            return fail(terminal, "Should have no non-flag arguments.");
        }
        ConsulClient agent = requests.connect("==> Error connecting to Consul agent", terminal);
        Settings logging = Settings.DEFAULTS.with(LogKeys.LEVEL, logLevel.get()).with(LogKeys.JSON, logJson.get());
        try (Logs logs = Logs.open(logging, "consul", terminal.rawOut())) {
            terminal.out().println("==> Consul Connect proxy starting...");
            serve(agent, terminal, logs);
        } catch (StartException e) {
            return fail(terminal, e.text());
        } catch (ClientException | IllegalArgumentException e) {
            return fail(terminal, "Error preparing configuration: " + e.getMessage());
        } catch (IOException e) {
            return fail(terminal, "Failed running proxy: " + e.getMessage());
        }
        terminal.out().println("==> Consul Connect proxy shutdown");
        return 0;
    }

    private void serve(ConsulClient agent, Terminal terminal, Logs logs) throws ClientException, IOException {
        PrintStream out = terminal.out();
        String id = registeredId(agent, terminal);
        ProxyConfig fixed = id.isEmpty() ? fromFlags(out) : null;
        ProxyConfig.Inbound inbound = fixed == null ? null : fixed.inbound();
        if (register.get() && inbound == null) {
            throw new IllegalArgumentException("-register may only be specified with -service and -listen");
        }
        out.println("\n==> Log data will now stream in as it occurs:\n");
        out.flush();
        logs.start();
        if (!pprofAddress.get().isEmpty()) {
            LoggerFactory.getLogger("connect.proxy").warn("-pprof-addr has no effect");
        }
        CompletableFuture<String> interruption = Interruption.of(terminal);
        try (Proxy proxy = new Proxy(agent)) {
            if (fixed == null) {
                Thread watch = AgentWatch.byHash(
                        agent,
                        () -> new Target("/v1/agent/service/", id),
                        body -> proxy.configure(ProxyConfig.of(body)));
                interruption.join();
                watch.interrupt();
                return;
            }
            proxy.configure(fixed);
            try (SelfRegistration registration = inbound != null && register.get()
                    ? new SelfRegistration(agent, fixed.service(), inbound.bind(), registerId.get())
                    : null) {
                if (registration != null) {
                    registration.start();
                }
                interruption.join();
            }
        }
    }

    /** Returns the ID of the proxy's registration, or an empty string if flags configure it. */
    private String registeredId(ConsulClient agent, Terminal terminal) throws ClientException {
        String id = proxyId.get().isEmpty() ? terminal.variable("CONNECT_PROXY_ID") : proxyId.get();
        String instance = sidecarFor.get().isEmpty() ? terminal.variable("CONNECT_SIDECAR_FOR") : sidecarFor.get();
        if (id.isEmpty() && instance.isEmpty()) {
            return "";
        }
        String found = id.isEmpty() ? ProxyRegistration.sidecarOf(agent, instance, target -> target) : id;
        terminal.out().println("    Configuration mode: Agent API");
        if (id.isEmpty()) {
            terminal.out().println("        Sidecar for ID: " + instance);
        }
        terminal.out().println("              Proxy ID: " + found);
        return found;
    }

    private ProxyConfig fromFlags(PrintStream out) {
        if (service.get().isEmpty()) {
            throw new IllegalArgumentException(
                    "-service or -proxy-id must be specified so that proxy can configure itself.");
        }
        out.println("    Configuration mode: Flags");
        out.println("               Service: " + service.get());
        List<ProxyConfig.Upstream> parsed = upstreams.get().stream()
                .map(ProxyConfig.Upstream::parse)
                .sorted(Comparator.comparing(ProxyConfig.Upstream::name))
                .toList();
        parsed.forEach(
                upstream -> out.println("              Upstream: " + upstream.name() + " => " + upstream.bind()));
        if (listen.get().isEmpty()) {
            out.println("       Public listener: Disabled");
            return new ProxyConfig(service.get(), null, parsed);
        }
        if (serviceAddress.get().isEmpty()) {
            throw new IllegalArgumentException(
                    "-service-addr must be specified with -listen so the proxy knows the backend service address.");
        }
        ProxyConfig.Inbound inbound = new ProxyConfig.Inbound(
                ProxyConfig.Endpoint.parse(listen.get()), ProxyConfig.Endpoint.parse(serviceAddress.get()));
        out.println("       Public listener: " + inbound.bind() + " => " + serviceAddress.get());
        return new ProxyConfig(service.get(), inbound, parsed);
    }

    private static int fail(Terminal terminal, String message) {
        return terminal.fail("==> " + message);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor connect proxy [options]

              Runs a TCP proxy that adds mutual TLS and intentions to a service. It is meant
              for development; use Envoy for HTTP features and in production.

              Run the registered sidecar of a service instance:

                  $ praetor connect proxy -sidecar-for web

              Connect to db through local port 8181, with the identity of web:

                  $ praetor connect proxy -service web -upstream db:8181

              The token needs service:write on the service.\
            """);
    }
}
