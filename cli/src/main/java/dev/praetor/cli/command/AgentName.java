package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;

/** Reads the name of the agent's node. */
public final class AgentName {

    private AgentName() {}

    /**
     * Returns the node of an instance that is registered through the agent, which may be the agentless node. Prefers the
     * name in a check, because {@code /v1/agent/self} needs another permission.
     *
     * @param serviceId empty for the agent's own node
     */
    static String ofInstance(ConsulClient agent, String serviceId, Terminal terminal) throws ClientException {
        return agent.get(new Target("/v1/agent/checks")).object().values().stream()
                .map(Fields::object)
                .filter(check -> Fields.text(check, "ServiceID").equalsIgnoreCase(serviceId))
                .map(check -> Fields.text(check, "Node"))
                .findFirst()
                .orElseGet(() -> of(agent, terminal));
    }

    /** Aborts the command on an error. Commands call this first, so that an unreachable agent gets its own message. */
    public static String of(ConsulClient agent, Terminal terminal) {
        try {
            return Fields.text(
                    Fields.object(
                            agent.get(new Target("/v1/agent/self")).object().get("Config")),
                    "NodeName");
        } catch (ClientException e) {
            throw CommandSetup.abort(terminal, "Error querying Consul agent: " + e.getMessage());
        }
    }
}
