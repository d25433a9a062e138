package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.GoPath;
import dev.praetor.cli.terminal.Progress;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** {@code kv import}: writes the keys of an export one at a time. */
public final class KvImportCommand implements Command {

    private record Value(String key, String flags, byte[] bytes) {}

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<String> prefix = commandFlags.string("prefix", "", "Prefix to add to every imported key.");
    private final KvRequests requests = new KvRequests(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() > 1) {
            return terminal.fail("Error! Too many arguments (expected 1, got " + rest.size() + ")");
        }
        if (rest.isEmpty()) {
            return terminal.fail("Error! Missing DATA argument");
        }
        if (rest.getFirst().isEmpty()) {
            return terminal.fail("Error! Empty DATA argument");
        }
        byte[] data;
        try {
            data = DataArgument.read(rest.getFirst(), terminal.in());
        } catch (IOException e) {
            return terminal.fail("Error! " + e.getMessage());
        }
        ConsulClient client = requests.connect(terminal);
        List<Value> values;
        try {
            values = values(ExportedEntry.parse(TextDecoder.utf8(data)));
        } catch (TextException e) {
            return terminal.fail("Cannot unmarshal data: " + e.text());
        } catch (JsonSyntaxException e) {
            return terminal.fail("Cannot unmarshal data: " + e.messageWithPosition());
        } catch (ClientException e) {
            return terminal.fail(String.valueOf(e.getMessage()));
        }
        return writeAll(client, values, terminal);
    }

    private int writeAll(ConsulClient client, List<Value> values, Terminal terminal) {
        try (Progress progress =
                Progress.start(terminal, done -> "Importing: " + done + " of " + values.size() + " keys")) {
            for (Value value : values) {
                try {
                    write(client, value, terminal);
                } catch (ClientException e) {
                    progress.println(terminal.error(), errorPrefix(value.key()) + e.getMessage());
                    return 1;
                }
                progress.add(1);
                progress.println(terminal.out(), "Imported: " + value.key());
            }
        }
        return 0;
    }

    /** Decodes and validates all entries before the first write, so that bad input cannot cause a partial import. */
    private List<Value> values(List<ExportedEntry> entries) throws ClientException {
        List<Value> values = new ArrayList<>();
        for (ExportedEntry entry : entries) {
            GoBase64.Decoded value = GoBase64.decode(entry.value());
            if (!value.error().isEmpty()) {
                throw new ClientException("Error base 64 decoding value for key " + entry.key() + ": " + value.error());
            }
            String key = joinPath(prefix.get(), entry.key());
            if (key.startsWith("/")) {
                throw new ClientException(errorPrefix(key) + "Invalid key. Key must not begin with a '/': " + key);
            }
            values.add(new Value(key, entry.flags(), value.bytes()));
        }
        return values;
    }

    private static String errorPrefix(String key) {
        return "Error! Failed writing data for key " + key + ": ";
    }

    private void write(ConsulClient client, Value value, Terminal terminal) throws ClientException {
        Target target = requests.key(value.key(), terminal);
        if (!value.flags().equals("0")) {
            target.with("flags", value.flags());
        }
        client.put(target, value.bytes()).isTrue();
    }

    /** Joins the prefix and key and normalizes the path, keeping a trailing slash. */
    private static String joinPath(String prefix, String key) {
        String joined = prefix.isEmpty() ? key : prefix + "/" + key;
        if (joined.isEmpty()) {
            return joined;
        }
        String cleaned = GoPath.join(joined, "");
        if (cleaned.isEmpty()) {
            cleaned = ".";
        }
        return key.endsWith("/") && !cleaned.endsWith("/") ? cleaned + "/" : cleaned;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv import [DATA]

              Imports keys from the JSON that "kv export" produces. Pass DATA inline, as
              @FILE, or as - to read it from standard input.

                  $ praetor kv import @config.json

              Use -prefix to import the keys under another path.\
            """);
    }
}
