package dev.praetor.cli.command.services;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code services register}: registers services with the agent, from configuration files or from flags. */
public final class ServicesRegisterCommand implements Command {

    private record Body(String service, byte[] json) {}

    private final FlagSet flags = new FlagSet();
    private final Setting<String> address = flags.string("address", "", "Service address.");
    private final Setting<String> id = flags.string("id", "", "Service ID. Defaults to -name.");
    private final Setting<String> kind =
            flags.string("kind", "", "Service kind, such as connect-proxy or mesh-gateway.");
    private final Setting<Boolean> maintenance =
            flags.bool("maintenance", "Registers in maintenance mode, so that the service gets no traffic yet.");
    private final Setting<Map<String, String>> meta =
            flags.assignments("meta", "Adds key=value metadata to the service. Repeatable.");
    private final Setting<String> name = flags.string("name", "", "Service name.");
    private final Setting<Long> port = flags.integer("port", 0, "Service port.");
    private final Setting<String> socket =
            flags.string("socket", "", "Unix socket of the service, instead of -address and -port.");
    private final Setting<List<String>> tags = flags.list("tag", "Adds a tag. Repeatable.");
    private final Setting<Map<String, String>> taggedAddresses =
            flags.assignments("tagged-address", "Adds a tagged address as name=address. Repeatable.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> files = requests.parse(arguments, terminal);
        boolean hasName = !name.get().isEmpty();
        if (files.isEmpty() && !hasName) {
            return terminal.fail("Service registration requires at least one argument or flags.");
        }
        if (!files.isEmpty() && hasName) {
            return terminal.fail("Service registration requires arguments or -id, not both.");
        }
        if (!files.isEmpty()
                && Stream.of(address, id, kind, meta, port, socket, tags, taggedAddresses)
                        .anyMatch(Setting::isGiven)) {
            return terminal.fail(
                    "Flags such as -id and -port cannot change a service from a file. Put the values in the file.");
        }
        List<Body> bodies;
        try {
            bodies = hasName
                    ? List.of(new Body(name.get(), ServiceRegistrationBody.json(fromFlags())))
                    : ServiceFiles.readWithChecks(files, terminal).stream()
                            .map(each -> new Body(ServiceFiles.text(each, "name"), ServiceRegistrationBody.body(each)))
                            .toList();
        } catch (ConfigException e) {
            return terminal.fail("Error: " + e.textWithAdvice());
        } catch (GoParseException e) {
            return terminal.fail("Invalid Tagged address: " + e.getMessage());
        }
        return register(requests.connect(terminal), bodies, terminal);
    }

    private int register(ConsulClient agent, List<Body> bodies, Terminal terminal) {
        for (Body body : bodies) {
            try {
                agent.put(
                                requests.target("/v1/agent/service/register", terminal)
                                        .withIfSet("maintenance", maintenance.get() ? "true" : ""),
                                body.json())
                        .requireSuccess();
            } catch (ClientException e) {
                return terminal.fail("Error registering service \"" + body.service() + "\": " + e.getMessage());
            }
            terminal.out().println("Registered service: " + body.service());
        }
        return 0;
    }

    private Map<String, @Nullable Object> fromFlags() {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        Fields.putIfSet(body, "Kind", kind.get());
        Fields.putIfSet(body, "ID", id.get());
        Fields.putIfSet(body, "Name", name.get());
        if (!tags.get().isEmpty()) {
            body.put("Tags", tags.get());
        }
        if (port.get() != 0) {
            body.put("Port", port.get());
        }
        Fields.putIfSet(body, "Address", address.get());
        Fields.putIfSet(body, "SocketPath", socket.get());
        if (!taggedAddresses.get().isEmpty()) {
            Map<String, Object> all = new TreeMap<>();
            taggedAddresses.get().forEach((tag, value) -> {
                GoHostPort parsed = GoHostPort.split(value);
                all.put(tag, Map.of("Address", parsed.host(), "Port", (long) FlagSet.parseInt(parsed.port())));
            });
            body.put("TaggedAddresses", all);
        }
        if (!meta.get().isEmpty()) {
            body.put("Meta", meta.get());
        }
        return body;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor services register [options] [FILE...]

              Registers services with the agent. They stay registered until you deregister
              them. On a server with agentless.agent_api, the cluster owns them and removes
              those that stay critical.

              Register the services in HCL or JSON files, written as in an agent's
              configuration:

                  $ praetor services register web.hcl

              Register a single service from flags:

                  $ praetor services register -name=web -port=8080 -tag=v2\
            """);
    }
}
