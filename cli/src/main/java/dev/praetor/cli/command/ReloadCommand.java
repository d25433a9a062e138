package dev.praetor.cli.command;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.settings.SettingChange;
import dev.praetor.model.settings.SettingChangeCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** {@code reload}: reloads the agent's configuration. */
public final class ReloadCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> adopt = flags.bool(
            "adopt",
            "Also replaces the settings that the cluster owns with those in this server's files, and lists the changes."
                    + " Settings that the files lack are removed. Needs operator:write.");
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    public ReloadCommand() {
        flags.extensions("adopt");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        try {
            if (adopt.get()) {
                adopt(agent, terminal);
            } else {
                warn(agent.put(new Target("/v1/agent/reload")).requireSuccess(), terminal);
                terminal.out().println("Configuration reload triggered");
            }
        } catch (ClientException e) {
            return terminal.fail("Error reloading: " + e.getMessage());
        }
        return 0;
    }

    private static void adopt(ConsulClient agent, Terminal terminal) throws ClientException {
        AgentResponse response = agent.put(new Target("/v1/praetor/settings/adopt"));
        if (response.status() == 404) {
            throw PraetorFeatures.unsupported("settings-adopt");
        }
        List<SettingChange> changes = response.decode(Codecs.list(SettingChangeCodec.INSTANCE));
        warn(response, terminal);
        terminal.out()
                .println(
                        changes.isEmpty()
                                ? "Configuration reloaded. The cluster already uses this server's settings."
                                : "Configuration reloaded. The cluster now uses this server's settings:");
        changes.forEach(change -> terminal.out().println("  " + change.name() + ": " + describe(change)));
    }

    private static String describe(SettingChange change) {
        if (change.after().isEmpty()) {
            return "removed (was " + change.before() + ")";
        }
        if (change.before().isEmpty()) {
            return "added (" + change.after() + ")";
        }
        // Hidden values look the same although they differ.
        return change.before().equals(change.after())
                ? "changed (" + change.after() + ")"
                : "changed from " + change.before() + " to " + change.after();
    }

    static void warn(AgentResponse response, Terminal terminal) {
        String warning = response.headers().get("x-praetor-warning");
        if (warning != null) {
            terminal.error().println("Warning: " + warning);
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor reload [options]

              Reloads the agent's configuration files and applies the reloadable settings. A
              warning lists any changed settings that require a restart.\
            """);
    }
}
