package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code peering generate-token}. */
final class PeeringTokenCommand extends PeeringCommand {

    private final Setting<String> name = requiredFlag("name", "The name that this cluster gives to the peer.");
    private final Setting<Map<String, String>> meta =
            flags.assignments("meta", "Metadata for the peering, as key=value. May be repeated.");
    private final Setting<String> addresses = flags.string(
            "server-external-addresses",
            "",
            "Comma-separated host:port addresses at which the peer reaches this cluster's servers, such as a load"
                    + " balancer's.");

    PeeringTokenCommand() {
        super("""
            Usage: praetor peering generate-token [options] -name <peer name>

              Prints a token with which another cluster can establish a peering. The
              token is a secret and works once. A new token replaces an unused one.\
            """);
        acceptFormat();
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        Map<String, Object> request = new TreeMap<>(Map.of("PeerName", name.get(), "Meta", meta.get()));
        if (!addresses.get().isEmpty()) {
            request.put("ServerExternalAddresses", List.of(addresses.get().split(",", -1)));
        }
        Object response = agent.send(
                        "POST",
                        target(new Target("/v1/peering/token"), terminal),
                        JsonWriter.encode(request, Codecs.ANY))
                .json();
        String token = response instanceof Map<?, ?> fields ? String.valueOf(fields.get("PeeringToken")) : "";
        terminal.out()
                .println(
                        printsJson()
                                ? new String(
                                        JsonWriter.encode(Map.of("PeeringToken", token), Codecs.ANY),
                                        StandardCharsets.UTF_8)
                                : token);
        if (addresses.get().isEmpty()) {
            warnOfClosedPorts(agent, terminal);
        }
        return 0;
    }

    private static void warnOfClosedPorts(ConsulClient agent, Terminal terminal) throws ClientException {
        AgentResponse response = agent.get(new Target("/v1/praetor/grpc"));
        String servers = response.status() == 200 ? Fields.text(response.object(), "ClosedToPeers") : "";
        if (!servers.isEmpty()) {
            terminal.error()
                    .println("Warning: peers cannot reach the grpc_tls port of " + servers
                            + ". Run \"praetor setup grpc\" there and restart the agent.");
        }
    }

    @Override
    String errorPrefix() {
        return "Error generating peering token for " + name.get() + ": ";
    }
}
