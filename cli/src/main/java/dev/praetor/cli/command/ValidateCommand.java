package dev.praetor.cli.command;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.join.EnrolledIdentity;
import dev.praetor.agent.start.HostName;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.start.StartupDryRun;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.flag.FlagException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/** {@code validate}: loads configuration files as the agent does and reports errors. */
public final class ValidateCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> format =
            flags.string("config-format", "", "Parses every file as hcl or json, whatever its name.");
    private final Setting<Boolean> quiet = flags.bool("quiet", "Prints only errors.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> paths;
        try {
            paths = CommandSetup.parseOrThrow(arguments, flags, terminal);
        } catch (FlagException e) {
            e.print(flags, terminal.error());
            return terminal.fail(e.getMessage());
        }
        if (paths.isEmpty()) {
            return terminal.fail("Must specify at least one config file or directory");
        }
        if (!format.get().isEmpty()
                && !format.get().equals("hcl")
                && !format.get().equals("json")) {
            // The closing quote is missing in Consul's message too.
            return terminal.fail("-config-format must be either 'hcl' or 'json");
        }
        RuntimeConfig config;
        try {
            config = load(paths, format.get());
        } catch (StartException e) {
            return terminal.fail("Config validation failed: " + e.text());
        } catch (ConfigException e) {
            terminal.error().println("Config validation failed: " + e.text());
            if (!e.advice().isEmpty()) {
                terminal.error().println(e.advice());
            }
            return 1;
        }
        if (!quiet.get()) {
            config.warnings().forEach(terminal.error()::println);
            config.unimplemented().forEach(terminal.error()::println);
            StartupDryRun.definitionWarnings(config).forEach(terminal.error()::println);
            terminal.out().println("Configuration is valid!");
        }
        return 0;
    }

    /** Loads and checks a configuration. An empty format selects each file's by its name. */
    public static RuntimeConfig load(List<String> paths, String format) throws ConfigException, StartException {
        ConfigSources sources = new ConfigSources(
                false, Map.of(), Map.of(), paths, format, List.of(), List.of(), HostName.ofThisMachine());
        RuntimeConfig config = ConfigLoader.load(sources, HostAddresses.ofThisMachine(), null, new EnrolledIdentity());
        StartupDryRun.check(config);
        return config;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor validate [options] FILE_OR_DIRECTORY...

              Loads configuration files as the agent would and reports the first error that
              would prevent it from starting. Pass all of the agent's files together,
              because a partial configuration is rarely valid on its own.

              Exits with 0 if the configuration is valid, and with 1 otherwise.\
            """, new FlagSet(), flags);
    }
}
