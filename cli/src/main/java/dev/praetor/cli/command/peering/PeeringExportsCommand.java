package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** {@code peering exported-services}. */
final class PeeringExportsCommand extends PeeringCommand {

    private final Setting<String> name = requiredFlag("name", "The name of the peering.");

    PeeringExportsCommand() {
        super("""
            Usage: praetor peering exported-services [options] -name <peer name>

              Lists the services that are exported to a peer.\
            """);
        flags.withArguments(FlagSet.Arguments.TOLERATED);
        acceptFormat();
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        Peering peering = read(agent, name.get(), terminal);
        if (peering == null) {
            return 1;
        }
        List<String> services = orEmpty(peering.streamStatus().exportedServices());
        terminal.out()
                .println(printsJson() ? json(services, Codecs.list(Codecs.STRING), "") : String.join("\n", services));
        return 0;
    }

    @Override
    String errorPrefix() {
        return "Error reading peering: ";
    }
}
