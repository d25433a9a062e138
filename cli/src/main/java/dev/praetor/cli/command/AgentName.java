package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the agent's node name. Some commands do this first so that an unreachable agent gets its own error message.
 */
public final class AgentName {

    private AgentName() {}

    public static String of(ConsulClient agent) throws ClientException {
        Map<String, @Nullable Object> self =
                Fields.object(agent.get(new Target("/v1/agent/self")).json());
        return Fields.text(Fields.object(self.get("Config")), "NodeName");
    }
}
