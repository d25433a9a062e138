package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/** {@code acl set-agent-token}: sets one of the agent's own tokens. */
public final class AclSetAgentTokenCommand implements Command {

    private final ScopedRequests requests = ScopedRequests.forDatacenter(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        String usageError = switch (rest.size()) {
            case 0 -> "Missing TYPE and TOKEN arguments";
            case 1 -> "Missing TOKEN argument";
            case 2 -> "";
            default -> "Too many arguments: expected 2 got " + rest.size();
        };
        if (!usageError.isEmpty()) {
            return terminal.fail("Error! " + usageError);
        }
        return set(
                requests.connect("Error connecting to Consul Agent: ", terminal),
                rest.getFirst(),
                rest.getLast(),
                terminal);
    }

    private int set(ConsulClient client, String type, String token, Terminal terminal) {
        String path = switch (type) {
            case "default", "agent", "replication", "config_file_service_registration", "dns" -> type;
            case "recovery" -> "agent_recovery";
            default -> "";
        };
        if (path.isEmpty()) {
            return terminal.fail("Unknown token type");
        }
        try {
            client.put(
                            requests.target("/v1/agent/token/" + path, terminal),
                            IndentedJson.compact(Map.of("Token", token)))
                    .requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Failed to set ACL token \"" + type + "\": " + e.getMessage());
        }
        terminal.out().println("ACL token \"" + type + "\" set successfully");
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl set-agent-token [options] TYPE TOKEN

              Sets one of the agent's own ACL tokens without a restart. TYPE is one of:

                  default                           for requests that have no token
                  agent                             for the agent's internal operations
                  recovery                          for agent access while servers are down
                  replication                       for replicating from the primary datacenter
                  config_file_service_registration  for services in configuration files
                  dns                               for DNS queries

              An empty TOKEN clears the token. The token is lost on restart unless
              acl.enable_token_persistence is enabled.

                  $ praetor acl set-agent-token agent c4d0f8df-3aba-4ab6-a7a0-35b760dc29a1\
            """);
    }
}
