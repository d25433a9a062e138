package dev.praetor.cli.command.connect;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code connect expose}: adds a service to an ingress gateway and allows the gateway to call it. */
public final class ConnectExposeCommand implements Command {

    private static final String KIND = "ingress-gateway";

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> gateway =
            flags.string("ingress-gateway", "", "Name of the ingress gateway. Required.");
    private final Setting<String> service = flags.string("service", "", "Name of the service to expose. Required.");
    private final Setting<Long> port = flags.integer("port", 0, "Port of the gateway's listener. Required.");
    private final Setting<String> protocol = flags.string("protocol", "tcp", "Protocol of the service.");
    private final Setting<List<String>> hosts =
            flags.list("host", "Host name that routes to the service. May be repeated.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        String missing = missingFlag();
        if (missing != null) {
            return terminal.fail(missing);
        }
        return addService(agent, terminal) && allowGateway(agent, terminal) ? 0 : 1;
    }

    private @Nullable String missingFlag() {
        if (service.get().isEmpty()) {
            return "A service name must be given via the -service flag.";
        }
        if (gateway.get().isEmpty()) {
            return "An ingress gateway service must be given via the -ingress-gateway flag.";
        }
        return port.get() == 0 ? "A port must be provided via the -port flag." : null;
    }

    private boolean addService(ConsulClient agent, Terminal terminal) {
        Map<String, @Nullable Object> entry = new LinkedHashMap<>(Map.of("Kind", KIND, "Name", gateway.get()));
        try {
            AgentResponse stored = agent.get(requests.inDatacenter("/v1/config/" + KIND + "/" + gateway.get()));
            if (stored.status() != 404) {
                entry.putAll(stored.object());
            }
        } catch (ClientException e) {
            terminal.error().println("Error fetching existing ingress gateway configuration: " + e.getMessage());
            return false;
        }
        List<Map<String, @Nullable Object>> listeners = objects(entry.get("Listeners"));
        entry.put("Listeners", listeners);
        return addToListener(listeners, terminal) && write(agent, entry, terminal);
    }

    private boolean addToListener(List<Map<String, @Nullable Object>> listeners, Terminal terminal) {
        Map<String, @Nullable Object> listener = listeners.stream()
                .filter(each ->
                        String.valueOf(each.get("Port")).equals(port.get().toString()))
                .findFirst()
                .orElse(null);
        if (listener == null) {
            listener = new LinkedHashMap<>(Map.of("Port", port.get(), "Protocol", protocol.get()));
            listeners.add(listener);
        } else if (!protocol.get().equals(listener.get("Protocol"))) {
            terminal.error()
                    .println("Listener on port " + port.get() + " already configured with conflicting protocol "
                            + GoQuote.quote(String.valueOf(listener.get("Protocol"))));
            return false;
        }
        List<Map<String, @Nullable Object>> services = objects(listener.get("Services"));
        listener.put("Services", services);
        Map<String, @Nullable Object> exposed = services.stream()
                .filter(each -> service.get().equals(each.get("Name")))
                .findFirst()
                .orElse(null);
        if (exposed == null) {
            exposed = new LinkedHashMap<>(Map.of("Name", service.get()));
            services.add(exposed);
        } else {
            terminal.out()
                    .println("Updating service definition for " + GoQuote.quote(service.get())
                            + " on listener with port " + port.get());
        }
        exposed.put("Hosts", hosts.get().isEmpty() ? null : hosts.get());
        return true;
    }

    private boolean write(ConsulClient agent, Map<String, @Nullable Object> entry, Terminal terminal) {
        String index = String.valueOf(Objects.requireNonNullElse(entry.remove("ModifyIndex"), 0));
        entry.remove("CreateIndex");
        entry.remove("Hash");
        try {
            if (!Boolean.TRUE.equals(
                    agent.put(requests.inDatacenter("/v1/config").with("cas", index), IndentedJson.compact(entry))
                            .json())) {
                terminal.error()
                        .println("Ingress config entry was changed while attempting to update, please try again.");
                return false;
            }
        } catch (ClientException e) {
            terminal.error().println("Error writing ingress config entry: " + e.getMessage());
            return false;
        }
        terminal.out().println("Successfully updated config entry for ingress service " + GoQuote.quote(gateway.get()));
        return true;
    }

    /** Keeps an intention with HTTP permissions, which a plain allow would widen. */
    private boolean allowGateway(ConsulClient agent, Terminal terminal) {
        Target target = requests.inDatacenter("/v1/connect/intentions/exact")
                .with("source", gateway.get())
                .with("destination", service.get());
        String pair = GoQuote.quote(gateway.get()) + " -> " + GoQuote.quote(service.get());
        String failure = "Error looking up existing intention: ";
        try {
            AgentResponse existing = agent.get(target);
            if (existing.status() != 404 && !"deny".equals(existing.object().get("Action"))) {
                terminal.out().println("Intention already exists for " + pair);
                return true;
            }
            failure = "Error upserting intention: ";
            agent.put(target, IndentedJson.compact(Map.of("SourceType", "consul", "Action", "allow")))
                    .requireSuccess();
        } catch (ClientException e) {
            terminal.error().println(failure + e.getMessage());
            return false;
        }
        terminal.out().println("Successfully set up intention for " + pair);
        return true;
    }

    /** Returns a mutable copy of a JSON array of objects. */
    private static List<Map<String, @Nullable Object>> objects(@Nullable Object array) {
        List<Map<String, @Nullable Object>> objects = new ArrayList<>();
        if (array instanceof List<?> elements) {
            elements.forEach(element -> objects.add(new LinkedHashMap<>(Fields.object(element))));
        }
        return objects;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor connect expose [options]

              Exposes a mesh service on a listener of an ingress gateway, and creates an
              intention that allows the gateway to call it.

                  $ praetor connect expose -service web -ingress-gateway ingress -port 8080\
            """);
    }
}
