package dev.praetor.cli.command.join;

import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.base.text.ShellWord;
import dev.praetor.cli.command.AgentCommand;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The flags that {@code init} and {@code join} share, and the steps around either command's own. Not thread-safe. */
final class SetupFlags {

    static final String DEFAULT_DIRECTORY = "/etc/praetor";

    /** Sets up a directory that has not been set up before. */
    interface Setup {
        void run(ConfigDirectory directory) throws SetupException;
    }

    /** A flag of {@code agent} whose value is saved in {@code cluster.json}. */
    private record Saved(String flag, Key<String> key, Setting<String> value) {}

    private final FlagSet flags = new FlagSet();
    private final Setting<String> directory = flags.string(
            "config-dir", DEFAULT_DIRECTORY, "The agent's configuration directory. Its settings are kept.");
    private final Setting<Boolean> run =
            flags.bool("run", "Runs the agent afterwards. If the directory is already set up, only runs the agent.");
    private final List<Saved> saved = List.of(
            saved("advertise", NetworkKeys.ADVERTISE_ADDR, "Address to advertise to other cluster members."),
            saved("bind", NetworkKeys.BIND_ADDR, "Bind address for cluster traffic and HTTPS."),
            saved("client", NetworkKeys.CLIENT_ADDR, "Bind address for HTTP, gRPC and DNS. Defaults to 127.0.0.1."),
            saved(
                    "data-dir",
                    NodeKeys.DATA_DIR,
                    "Defaults to /var/lib/praetor for /etc/praetor, and otherwise to data in the configuration"
                            + " directory."),
            saved("datacenter", NodeKeys.DATACENTER, "Name of the datacenter."),
            saved("node", NodeKeys.NODE_NAME, "Node name. Defaults to the host name."));

    private Saved saved(String flag, Key<String> key, String usage) {
        return new Saved(flag, key, flags.value(flag, usage));
    }

    FlagSet flags() {
        return flags;
    }

    /**
     * Sets up the directory, runs the agent if requested, and returns the exit code.
     *
     * @param startOver describes how to prepare a directory that is already set up for this command
     */
    int execute(Terminal terminal, Setup setup, Function<ConfigDirectory, String> startOver) {
        Map<Key<String>, String> settings = new TreeMap<>(Comparator.comparing(Key::name));
        List<String> agentArguments = new ArrayList<>(List.of("-config-dir=" + directory.get()));
        for (Saved each : saved) {
            if (each.value().isGiven()) {
                settings.put(each.key(), each.value().get());
                agentArguments.add("-" + each.flag() + "=" + each.value().get());
            }
        }
        try {
            if (directory.get().isEmpty()) {
                throw new SetupException("-config-dir cannot be empty");
            }
            ConfigDirectory target = new ConfigDirectory(
                    Path.of(directory.get()).toAbsolutePath().normalize(), settings);
            String start =
                    "praetor agent -config-dir " + ShellWord.of(target.path().toString());
            if (!target.isSetUp()) {
                setup.run(target);
                if (!run.get()) {
                    terminal.out().println("Start the agent with your service manager, or run: " + start);
                }
            } else if (!run.get()) {
                throw new SetupException(
                        target.clusterFile() + " exists, so this machine is already set up; start it with " + start
                                + "\n" + startOver.apply(target));
            }
        } catch (SetupException e) {
            return terminal.fail("Error: " + e.getMessage());
        }
        terminal.out().flush();
        return run.get() ? new AgentCommand().run(agentArguments, terminal) : 0;
    }
}
