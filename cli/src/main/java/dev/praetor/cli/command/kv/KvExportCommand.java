package dev.praetor.cli.command.kv;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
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
            terminal.out()
                    .println(IndentedJson.text(
                            entries.stream().map(KvExportCommand::export).toList(), "\t"));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying Consul agent: " + e.getMessage());
        }
    }

    private static Map<String, Object> export(Map<String, @Nullable Object> entry) {
        Map<String, Object> exported = new LinkedHashMap<>();
        exported.put("key", Fields.text(entry, "Key"));
        exported.put("flags", new JsonNumber(Fields.number(entry, "Flags")));
        exported.put("value", Fields.text(entry, "Value"));
        return exported;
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
