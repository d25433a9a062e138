package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code event}: fires a user event to all agents, or to those that match the filters. */
public final class EventCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<String> name = commandFlags.string("name", "", "Event name.");
    private final NodeFilter filter = new NodeFilter(commandFlags);
    private final ScopedRequests requests = ScopedRequests.forAgent(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (name.get().isEmpty()) {
            return failWithHelp(terminal, "Event name must be specified");
        }
        String usageError = filter.usageError();
        if (!usageError.isEmpty()) {
            return terminal.fail(usageError);
        }
        if (rest.size() > 1) {
            return failWithHelp(terminal, "Too many command line arguments.");
        }
        ConsulClient agent = requests.connect(terminal);
        return fire(agent, rest.isEmpty() ? "" : rest.getFirst(), terminal);
    }

    private int fire(ConsulClient agent, String payload, Terminal terminal) {
        try {
            // Report an unreachable agent separately from a rejected event.
            agent.get(new Target("/v1/agent/self")).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error querying Consul agent: " + e.getMessage());
        }
        Target target = filter.apply(new Target("/v1/event/fire/", name.get()));
        try {
            Object event =
                    agent.put(target, payload.getBytes(StandardCharsets.UTF_8)).json();
            terminal.out().println("Event ID: " + Fields.text(Fields.object(event), "ID"));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error firing event: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor event [options] [payload]

              Broadcasts a user event with an optional payload to the agents in the
              datacenter. Agents react to events through their watches.

                  $ praetor event -name=deploy 1f0c8a7

              Target only nodes that run a service with a given tag:

                  $ praetor event -name=restart -service='^web$' -tag=canary\
            """);
    }
}
