package dev.praetor.cli.command.connect;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.JsonMismatch;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code connect ca set-config}: replaces the CA configuration. */
public final class CaSetConfigCommand implements Command {

    private static final List<String> KEYS = List.of("Provider", "Config", "State", "ForceWithoutCrossSigning");

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> file =
            flags.value("config-file", "The path of a JSON file with the new configuration. Required.");
    private final Setting<Boolean> force = flags.bool(
            "force-without-cross-signing",
            "Rotates the root even if the old one cannot sign the new one. Connections may fail until every service has"
                    + " a new certificate.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        if (file.get().isEmpty()) {
            return terminal.fail("The -config-file flag is required");
        }
        try {
            byte[] body = body(JsonTree.parse(Files.readAllBytes(Path.of(file.get()))));
            agent.put(requests.inDatacenter(CaGetConfigCommand.PATH), body).requireSuccess();
            terminal.out().println("Configuration updated!");
            return 0;
        } catch (IOException e) {
            terminal.error().println("Error reading config file: open " + file.get() + ": " + FileErrors.reason(e));
        } catch (JsonSyntaxException e) {
            terminal.error().println("Error parsing config file: " + e.getMessage());
        } catch (ClientException e) {
            terminal.error().println("Error setting CA configuration: " + e.getMessage());
        }
        return 1;
    }

    /** Like Consul, ignores unknown keys in the file. */
    private byte[] body(@Nullable Object content) {
        if (!(content instanceof Map<?, ?>)) {
            throw JsonMismatch.of(content, "Go value of type api.CAConfig");
        }
        Map<String, @Nullable Object> config = new LinkedHashMap<>();
        Fields.object(content)
                .forEach((key, value) ->
                        KEYS.stream().filter(key::equalsIgnoreCase).forEach(name -> config.put(name, value)));
        if (force.get()) {
            config.put("ForceWithoutCrossSigning", true);
        }
        return IndentedJson.compact(config);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor connect ca set-config [options]

              Replaces the CA configuration. Settings that you omit return to their defaults.
              A new provider, key or key type rotates the root certificate.\
            """);
    }
}
