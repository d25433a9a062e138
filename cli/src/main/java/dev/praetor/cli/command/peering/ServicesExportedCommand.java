package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.peering.ResolvedExport;
import dev.praetor.model.peering.ResolvedExportCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** {@code services exported-services}. */
final class ServicesExportedCommand extends PeeringCommand {

    private final Setting<String> filter = flags.string("filter", "", "Expression that selects the services to list.");

    ServicesExportedCommand() {
        super("""
            Usage: praetor services exported-services [options]

              Lists the exported services and their consumers. Wildcards are expanded.\
            """);
        flags.withArguments(FlagSet.Arguments.TOLERATED);
        acceptFormat();
        acceptDatacenter();
    }

    @Override
    int execute(ConsulClient agent, Terminal terminal) throws ClientException {
        Target target = target(new Target("/v1/exported-services"), terminal);
        Codec<List<ResolvedExport>> codec = Codecs.list(ResolvedExportCodec.INSTANCE);
        List<ResolvedExport> exports =
                agent.get(target.withIfSet("filter", filter.get())).decode(codec);
        if (printsJson()) {
            terminal.out().println(json(exports, codec, "    "));
        } else if (exports.isEmpty()) {
            terminal.out().println("No exported services found");
        } else {
            Table table = new Table().row("Service", "Consumer Peers");
            exports.forEach(export -> table.row(
                    export.service(),
                    String.join(", ", orEmpty(export.consumers().peers()))));
            terminal.out().print(table.toString());
        }
        return 0;
    }

    @Override
    String errorPrefix() {
        return "Error reading exported services: ";
    }
}
