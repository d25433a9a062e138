package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code keyring}: manages the gossip encryption keys of all cluster members. */
public final class KeyringCommand implements Command {

    private static final long MAX_RELAY_FACTOR = 5;

    private final FlagSet commandFlags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<Boolean> list = commandFlags.bool("list", "Lists the installed keys.");
    private final Setting<Boolean> listPrimary = commandFlags.bool("list-primary", "Lists the primary keys.");
    private final Setting<String> install = commandFlags.string(
            "install", "", "Installs a key on all members, which can then decrypt messages that use it.");
    private final Setting<String> use = commandFlags.string(
            "use", "", "Makes an installed key the primary key, which members use to encrypt messages.");
    private final Setting<String> remove =
            commandFlags.string("remove", "", "Removes a key. The primary key cannot be removed.");
    private final Setting<Long> relayFactor = commandFlags.integer(
            "relay-factor",
            0,
            "Relays each response through this many other members (at most 5), for unreliable networks.");
    private final Setting<Boolean> localOnly =
            commandFlags.bool("local-only", "Queries the local datacenter only. Requires -list.");
    private final ReportFormat format = ReportFormat.extension(commandFlags);
    private final ScopedRequests requests = ScopedRequests.forAgent(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        Map<KeyringAction, String> requested = requested();
        if (requested.isEmpty()) {
            return SHOW_HELP;
        }
        String usageError = validate(requested);
        if (usageError != null) {
            return terminal.fail(usageError);
        }
        ConsulClient agent = requests.connect(terminal);
        KeyringAction action = requested.keySet().iterator().next();
        if (!format.isJson()) {
            terminal.out().println(action.progressMessage());
        }
        try {
            if (action.isList()) {
                List<Map<String, @Nullable Object>> pools = agent.get(target()).objects();
                if (!format.printJson(pools, terminal)) {
                    print(pools, action.detail(), terminal);
                }
            } else {
                change(agent, action, requested.getOrDefault(action, ""));
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("error: " + e.getMessage());
        }
    }

    private Map<KeyringAction, String> requested() {
        Map<KeyringAction, String> requested = new TreeMap<>();
        if (list.get()) {
            requested.put(KeyringAction.LIST, "");
        }
        if (listPrimary.get()) {
            requested.put(KeyringAction.LIST_PRIMARY, "");
        }
        Fields.putIfSet(requested, KeyringAction.INSTALL, install.get());
        Fields.putIfSet(requested, KeyringAction.USE, use.get());
        Fields.putIfSet(requested, KeyringAction.REMOVE, remove.get());
        return requested;
    }

    private @Nullable String validate(Map<KeyringAction, String> requested) {
        if (requested.size() > 1) {
            return "Only a single action is allowed";
        }
        if (format.isJson() && !list.get() && !listPrimary.get()) {
            return "-format=json requires -list or -list-primary";
        }
        if (relayFactor.get() < 0 || relayFactor.get() > MAX_RELAY_FACTOR) {
            return "Error parsing relay factor: Relay factor must be in range: [0, 5]";
        }
        if (localOnly.get() && !requested.containsKey(KeyringAction.LIST)) {
            return "Error validating local-only: local-only can only be set for list requests";
        }
        return null;
    }

    private Target target() {
        Target target = new Target("/v1/operator/keyring");
        if (relayFactor.get() > 0) {
            target.with("relay-factor", String.valueOf(relayFactor.get()));
        }
        return localOnly.get() ? target.with("local-only", "true") : target;
    }

    private void change(ConsulClient agent, KeyringAction action, String key) throws ClientException {
        agent.send(action.detail(), target(), IndentedJson.compact(Map.of("Key", key)))
                .requireSuccess();
    }

    private static void print(List<Map<String, @Nullable Object>> pools, String keys, Terminal terminal) {
        for (Map<String, @Nullable Object> pool : pools) {
            String segment = Fields.text(pool, "Segment");
            String lan = Fields.text(pool, "Datacenter") + " (LAN)" + (segment.isEmpty() ? "" : " [" + segment + "]");
            terminal.out().println();
            terminal.out().println(Fields.flag(pool, "WAN") ? "WAN:" : lan + ":");
            Map<String, @Nullable Object> counts = Fields.object(pool.get(keys));
            for (String key : new TreeMap<>(counts).keySet()) {
                terminal.out()
                        .println("  " + key + " [" + Fields.number(counts, key) + "/" + Fields.number(pool, "NumNodes")
                                + "]");
            }
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor keyring [options]

              Manages the gossip encryption keys of all members of the LAN and WAN pools. To
              rotate the key, install the new key, make it the primary key with -use, then
              remove the old key.

                  $ praetor keyring -install=$(praetor keygen)
                  $ praetor keyring -list

              The command fails unless every member completes the operation.\
            """);
    }
}
