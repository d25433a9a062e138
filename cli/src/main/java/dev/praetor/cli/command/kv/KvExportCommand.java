package dev.praetor.cli.command.kv;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code kv export}: prints all keys under a prefix in the format that {@code kv import} reads, or as files. */
public final class KvExportCommand implements Command {

    private static final int INCOMPLETE = 2;

    private final FlagSet flags = ReportFormat.alwaysJson(new FlagSet());
    private final Setting<Boolean> allowPartial =
            flags.bool("allow-partial", "Exits with 0 even if ACLs hide some of the keys, or -dir skips some.");
    private final Setting<String> directory = flags.string(
            "dir", "", "Writes each key as a file in this new or empty directory, for \"kv sync\", instead of JSON.");
    private final KvRequests requests = new KvRequests(flags);

    public KvExportCommand() {
        flags.extensions("allow-partial", "dir");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        String prefix = requests.parseKey(arguments, terminal);
        ConsulClient client = requests.connect(terminal);
        if (directory.isGiven()) {
            return exportFiles(client, prefix, terminal);
        }
        try {
            AgentResponse response = client.get(requests.key(prefix, terminal).with("recurse", ""));
            List<Map<String, @Nullable Object>> entries = KvRequests.entries(response);
            AclFiltering filtering = AclFiltering.ofBackup(client, response, requests.key(keyBelow(prefix), terminal));
            boolean incomplete = filtering == AclFiltering.CERTAIN || filtering == AclFiltering.LIKELY;
            terminal.out()
                    .println(IndentedJson.text(
                            entries.stream().map(KvExportCommand::export).toList(), "\t"));
            filtering.report(Listing.KEYS, terminal);
            return exitCode(incomplete, terminal);
        } catch (ClientException e) {
            return terminal.fail("Error querying Consul agent: " + e.getMessage());
        }
    }

    private int exportFiles(ConsulClient client, String prefix, Terminal terminal) {
        try {
            StoredKeys stored = StoredKeys.read(client, KeyFiles.prefix(prefix), key -> requests.key(key, terminal));
            DirectoryExport.Result result = DirectoryExport.write(stored, directory.get());
            terminal.out()
                    .println("Exported " + KeyFiles.count(result.exported(), "key") + " to "
                            + KeyFiles.show(directory.get()) + ".");
            terminal.out().flush();
            result.skipped().forEach(terminal.error()::println);
            stored.filtering().report(Listing.KEYS, terminal);
            return exitCode(stored.isIncomplete() || !result.skipped().isEmpty(), terminal);
        } catch (ClientException e) {
            return terminal.fail("Error exporting: " + e.getMessage());
        }
    }

    private int exitCode(boolean incomplete, Terminal terminal) {
        if (incomplete && !allowPartial.get()) {
            terminal.error().println("Error! This export is not a complete backup. To accept it, pass -allow-partial.");
            return INCOMPLETE;
        }
        return 0;
    }

    /** Returns a key that only prefix rules cover. A rule for {@code app/} is enough for an export of {@code app}. */
    private static String keyBelow(String prefix) {
        return prefix + (prefix.isEmpty() || prefix.endsWith("/") ? "" : "/") + "kv-export-access-check";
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

                  $ praetor kv export config > config.json

              If ACLs hide keys, the command prints the others and exits with 2, so that a
              script does not keep the result as a complete backup.

              With -dir, each key under the prefix becomes a file, without its flags. The
              command names the keys that cannot be files, and then exits with 2.

                  $ praetor kv export -dir=config/shop shop/\
            """);
    }
}
