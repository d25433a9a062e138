package dev.praetor.cli.command.kv;

import dev.praetor.base.json.JsonText;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code kv export}: prints all keys under a prefix in the format that {@code kv import} reads. */
public final class KvExportCommand implements Command {

    private final KvRequests requests = new KvRequests(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        String prefix = requests.parseKey(arguments, terminal);
        ConsulClient client = requests.connect(terminal);
        try {
            List<Map<String, @Nullable Object>> entries =
                    KvRequests.entries(client.get(requests.key(prefix, terminal).with("recurse", "")));
            terminal.out().println(json(entries));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying Consul agent: " + e.getMessage());
        }
    }

    private static String json(List<Map<String, @Nullable Object>> entries) {
        if (entries.isEmpty()) {
            return "[]";
        }
        StringBuilder out = new StringBuilder("[");
        String separator = "\n";
        for (Map<String, @Nullable Object> entry : entries) {
            out.append(separator).append("\t{\n\t\t\"key\": ");
            JsonText.quote(out, Fields.text(entry, "Key"));
            out.append(",\n\t\t\"flags\": ").append(Fields.number(entry, "Flags"));
            out.append(",\n\t\t\"value\": \"")
                    .append(Fields.text(entry, "Value"))
                    .append("\"\n\t}");
            separator = ",\n";
        }
        return out.append("\n]").toString();
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv export [KEY_OR_PREFIX]

              Exports all keys that start with the prefix as JSON, including their values
              and flags. Use "kv import" to load the result.

                  $ praetor kv export config > config.json\
            """);
    }
}
