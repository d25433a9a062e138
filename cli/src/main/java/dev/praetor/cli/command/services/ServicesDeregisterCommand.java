package dev.praetor.cli.command.services;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code services deregister}: deregisters services from the agent, by file or by ID. With {@code -node}, deregisters a
 * service from any node.
 */
public final class ServicesDeregisterCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> id = flags.string("id", "", "ID of the service to deregister.");
    private final Setting<String> node = flags.string(
            "node", "", "Node to deregister the service from, if it is not the agent's own. Requires -id.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> files = requests.parse(arguments, terminal);
        boolean hasId = !id.get().isEmpty();
        if (files.isEmpty() && !hasId) {
            return terminal.fail("Service deregistration requires at least one argument or -id.");
        }
        if (!files.isEmpty() && hasId) {
            return terminal.fail("Service deregistration requires arguments or -id, not both.");
        }
        if (node.isGiven() && node.get().isEmpty()) {
            return terminal.fail("-node must not be empty. Omit it for the agent's own node.");
        }
        if (node.isGiven()) {
            return deregisterFromNode(terminal);
        }
        List<Map<String, Object>> services;
        try {
            services = hasId ? List.of(Map.of("id", id.get())) : ServiceFiles.read(files, terminal);
        } catch (ConfigException e) {
            return terminal.fail("Error: " + e.textWithAdvice());
        }
        return deregister(requests.connect(terminal), services, terminal);
    }

    private int deregisterFromNode(Terminal terminal) {
        if (id.get().isEmpty()) {
            return terminal.fail("Service deregistration with -node requires -id.");
        }
        ConsulClient agent = requests.connect(terminal);
        Map<String, @Nullable Object> body = new TreeMap<>(Map.of("Node", node.get(), "ServiceID", id.get()));
        @Nullable Object response;
        try {
            response = agent.put(requests.target("/v1/praetor/remove", terminal), ServiceRegistrationBody.json(body))
                    .json();
        } catch (ClientException e) {
            return terminal.fail("Error deregistering service \"" + id.get() + "\" of node \"" + node.get() + "\": "
                    + e.getMessage());
        }
        terminal.out().println("Deregistered service: " + id.get());
        if (response instanceof Map<?, ?> fields && fields.get("Note") instanceof String note && !note.isEmpty()) {
            terminal.error().println(note);
        }
        return 0;
    }

    private int deregister(ConsulClient agent, List<Map<String, Object>> services, Terminal terminal) {
        for (Map<String, Object> service : services) {
            String name = ServiceFiles.text(service, "name");
            String serviceId = ServiceFiles.id(service);
            if (serviceId.isEmpty()) {
                continue;
            }
            try {
                agent.put(requests.applyScope(new Target("/v1/agent/service/deregister/", serviceId), terminal))
                        .requireSuccess();
            } catch (ClientException e) {
                return terminal.fail("Error deregistering service \"" + name + "\": " + e.getMessage());
            }
            terminal.out().println("Deregistered service: " + serviceId);
        }
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor services deregister [options] [FILE...]

              Deregisters services from the agent. Pass the files that they were registered
              from, or a service ID.

                  $ praetor services deregister web.hcl
                  $ praetor services deregister -id=web-1

              With -node, deregisters a service from any node, even if its agent is down:

                  $ praetor services deregister -node=web1 -id=web-1\
            """);
    }
}
