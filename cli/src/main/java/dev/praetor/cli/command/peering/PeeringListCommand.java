package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** {@code peering list}. */
final class PeeringListCommand extends PeeringCommand {

    PeeringListCommand() {
        super("""
            Usage: praetor peering list [options]

              Lists the peerings of this cluster with their states.\
            """);
        flags.withArguments(FlagSet.Arguments.TOLERATED);
        acceptFormat();
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        Codec<List<Peering>> codec = Codecs.list(PeeringCodec.INSTANCE);
        List<Peering> peerings =
                agent.get(target(new Target("/v1/peerings"), terminal)).decode(codec);
        if (printsJson()) {
            terminal.out().println(json(peerings, codec, ""));
        } else if (peerings.isEmpty()) {
            terminal.out().println("There are no peering connections.");
        } else {
            Table table = new Table().row("Name", "State", "Imported Svcs", "Exported Svcs", "Meta");
            for (Peering peering : peerings) {
                table.row(
                        peering.name(),
                        peering.state(),
                        String.valueOf(orEmpty(peering.streamStatus().importedServices())
                                .size()),
                        String.valueOf(orEmpty(peering.streamStatus().exportedServices())
                                .size()),
                        String.join(",", metaPairs(peering)));
            }
            terminal.out().print(table.toString());
        }
        return 0;
    }

    @Override
    String errorPrefix() {
        return "Error listing peerings: ";
    }
}
