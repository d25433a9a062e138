package dev.praetor.cli.command.connect;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code connect ca get-config}: shows the CA configuration. */
public final class CaGetConfigCommand implements Command {

    static final String PATH = "/v1/connect/ca/configuration";

    private final ScopedRequests requests = ScopedRequests.forDatacenter(
            ReportFormat.alwaysJson(new FlagSet().withArguments(FlagSet.Arguments.TOLERATED)));

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        try {
            Object config = agent.get(requests.read(PATH, terminal)).object();
            terminal.out().println(IndentedJson.text(config, "\t"));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying CA configuration: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor connect ca get-config [options]

              Prints the CA configuration as JSON, in a format that "connect ca set-config"
              accepts. The output may contain a private key or a Vault token.\
            """);
    }
}
