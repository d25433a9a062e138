package dev.praetor.cli.command.peering;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags, checks and requests that the peering commands share. */
abstract class PeeringCommand implements Command {

    private static final String PRETTY = "pretty";
    private static final String JSON = "json";

    final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);

    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope;
    private final String description;
    private final Map<String, Setting<String>> required = new LinkedHashMap<>();
    private FlagSet clientFlags = client.flags();
    private @Nullable Setting<String> format;

    PeeringCommand(String description) {
        this(description, false);
    }

    PeeringCommand(String description, boolean withNamespace) {
        this.description = description;
        this.scope = new ScopeFlags(withNamespace);
    }

    /** Does the command's work and returns its exit code. */
    abstract int execute(ConsulClient agent, Terminal terminal) throws ClientException;

    /** Returns what precedes the message of a failed request. */
    abstract String errorPrefix();

    /** Returns a usage error, or an empty string. */
    String usageError() {
        return "";
    }

    final Setting<String> requiredFlag(String name, String usage) {
        Setting<String> setting = flags.string(name, "", "(Required) " + usage);
        required.put(name, setting);
        return setting;
    }

    final void acceptFormat() {
        format = flags.string("format", PRETTY, "Output format: pretty or json.");
    }

    final void acceptDatacenter() {
        clientFlags = client.flags().and(scope.serverFlags());
    }

    final boolean printsJson() {
        return format != null && format.get().equals(JSON);
    }

    final Target target(Target target, Terminal terminal) {
        return scope.applyScopeAndStale(target, terminal);
    }

    @Override
    public final int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parse(arguments, flags.and(clientFlags).and(scope.tenancyFlags()), terminal);
        String error = required.entrySet().stream()
                .filter(flag -> flag.getValue().get().isEmpty())
                .map(flag -> "Missing the required -" + flag.getKey() + " flag")
                .findFirst()
                .orElseGet(() -> format == null || format.get().equals(PRETTY) || printsJson()
                        ? usageError()
                        : "Invalid format, valid formats are {pretty|json}");
        if (!error.isEmpty()) {
            return terminal.fail(error);
        }
        ConsulClient agent = CommandSetup.connect(client, terminal);
        try {
            return execute(agent, terminal);
        } catch (ClientException | JsonException e) {
            return terminal.fail(errorPrefix() + e.getMessage());
        }
    }

    @Override
    public final String help() {
        return Help.of(description, clientFlags, flags);
    }

    /** Returns a peering, or null after reporting that it does not exist. */
    final @Nullable Peering read(ConsulClient agent, String name, Terminal terminal) throws ClientException {
        AgentResponse response = agent.get(target(new Target("/v1/peering/", name), terminal));
        if (response.status() == 404) {
            terminal.error().println("No peering with name " + name + " found.");
            return null;
        }
        return response.decode(PeeringCodec.INSTANCE);
    }

    /** Encodes JSON on one line if the indentation is empty. */
    static <T> String json(T value, Codec<T> codec, String indentation) {
        byte[] compact = JsonWriter.encode(value, codec);
        return new String(
                        indentation.isEmpty() ? compact : JsonWriter.indent(compact, indentation),
                        StandardCharsets.UTF_8)
                .stripTrailing();
    }

    static List<String> orEmpty(@Nullable List<String> list) {
        return list == null ? List.of() : list;
    }

    /** Returns a peering's metadata as sorted {@code key=value} pairs. */
    static List<String> metaPairs(Peering peering) {
        return peering.meta() == null
                ? List.of()
                : peering.meta().entrySet().stream()
                        .map(pair -> pair.getKey() + "=" + pair.getValue())
                        .sorted()
                        .toList();
    }
}
