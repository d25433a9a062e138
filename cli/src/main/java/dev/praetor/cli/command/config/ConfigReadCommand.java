package dev.praetor.cli.command.config;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.EntryKind;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code config read}: prints a config entry as JSON. */
public final class ConfigReadCommand implements Command {

    private final FlagSet flags = ReportFormat.alwaysJson(new FlagSet().withArguments(FlagSet.Arguments.TOLERATED));
    private final Setting<String> kind = flags.string("kind", "", "Kind of the config entry.");
    private final Setting<String> name = flags.string("name", "", "Name of the config entry.");
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        if (kind.get().isEmpty() || name.get().isEmpty()) {
            String missing = kind.get().isEmpty() ? "-kind" : "-name";
            return terminal.fail("Must specify the " + missing + " parameter");
        }
        return read(requests.connect(terminal), terminal);
    }

    private int read(ConsulClient client, Terminal terminal) {
        String path = kind.get() + "/" + name.get();
        try {
            if (EntryKind.of(kind.get()) == null) {
                throw new ClientException("invalid config entry kind: " + kind.get());
            }
            Object entry =
                    client.get(requests.read("/v1/config/" + path, terminal)).json();
            byte[] text = IndentedJson.write(ConfigEntryLayout.of(Fields.object(entry)), "    ");
            terminal.out().println(new String(text, StandardCharsets.UTF_8));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error reading config entry " + path + ": " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor config read [options] -kind <config kind> -name <config name>

              Prints a config entry as JSON, in a format that "config write" accepts.

                  $ praetor config read -kind service-defaults -name web\
            """);
    }
}
