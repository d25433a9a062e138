package dev.praetor.cli.command.migrate;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.command.ValidateCommand;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.FindingReport;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code migrate check}: the read-only preflight. */
public final class MigrateCheckCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = new ReportFormat(flags);
    private final Setting<List<String>> directories = flags.list(
            "config-dir",
            "Also validates the new servers' configuration in this directory, and compares it with the Consul"
                    + " server's. Can be repeated.");
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!format.accepts(requests.parse(arguments, terminal), terminal)) {
            return FindingReport.FAILED;
        }
        List<Finding> findings = new ArrayList<>();
        List<String> paths = directories.get();
        RuntimeConfig config = paths.isEmpty() ? null : loadConfig(paths, findings);
        HttpPreflight preflight = new HttpPreflight(requests.connect(terminal), terminal);
        try {
            findings.addAll(0, preflight.run(config));
        } catch (ClientException e) {
            terminal.error().println("Error checking the datacenter: " + e.getMessage());
            return FindingReport.FAILED;
        }
        if (config != null) {
            findings.add(preflight.settings(String.join(" ", paths), config));
        }
        return FindingReport.print(
                JsonTree.parse(JsonLists.encode(findings, FindingCodec.INSTANCE)), format.isJson(), terminal.out());
    }

    /** Adds the result of validating the configuration, and returns it if it is valid. */
    private static @Nullable RuntimeConfig loadConfig(List<String> paths, List<Finding> findings) {
        String names = String.join(" ", paths);
        String fix = "Correct the configuration, and check it with: praetor validate " + names;
        try {
            RuntimeConfig config = ValidateCommand.load(paths, "");
            findings.add(Finding.ok("config", "The configuration in " + names + " is valid"));
            return config;
        } catch (ConfigException e) {
            findings.add(Finding.fail("config", e.text().strip(), fix));
        } catch (StartException e) {
            findings.add(Finding.fail("config", e.text().strip(), fix));
        }
        return null;
    }

    @Override
    public int abortedExitCode() {
        return FindingReport.FAILED;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor migrate check [options]

              Checks whether Praetor can take over a running Consul datacenter. Run it
              against any agent of that datacenter. It sends only GET requests, one of which
              downloads a snapshot.

              Exits with 0 if all checks pass, 1 after a warning, and 2 after a failure or
              if the checks cannot run.\
            """);
    }
}
