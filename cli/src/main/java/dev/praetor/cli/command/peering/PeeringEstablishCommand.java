package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.util.Map;

/** {@code peering establish}. */
final class PeeringEstablishCommand extends PeeringCommand {

    private final Setting<String> name = requiredFlag("name", "The name that this cluster gives to the peer.");
    private final Setting<String> token = requiredFlag("peering-token", "The token that the peer generated.");
    private final Setting<Map<String, String>> meta =
            flags.assignments("meta", "Metadata for the peering, as key=value. May be repeated.");

    PeeringEstablishCommand() {
        super("""
            Usage: praetor peering establish [options] -name <peer name> -peering-token <token>

              Connects this cluster to the one that generated the token.\
            """);
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        agent.send(
                        "POST",
                        target(new Target("/v1/peering/establish"), terminal),
                        JsonWriter.encode(
                                Map.of("PeerName", name.get(), "PeeringToken", token.get(), "Meta", meta.get()),
                                Codecs.ANY))
                .requireSuccess();
        terminal.out().println("Successfully established peering connection with " + name.get());
        return 0;
    }

    @Override
    String errorPrefix() {
        return "Error establishing peering for " + name.get() + ": ";
    }
}
