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
        HttpPreflight preflight = new HttpPreflight(requests.connect(terminal), terminal);
        try {
            findings.addAll(preflight.run());
        } catch (ClientException e) {
            terminal.error().println("Error checking the datacenter: " + e.getMessage());
            return FindingReport.FAILED;
        }
        if (!directories.get().isEmpty()) {
            findings.addAll(checkConfig(directories.get(), preflight));
        }
        return FindingReport.print(
                JsonTree.parse(JsonLists.encode(findings, FindingCodec.INSTANCE)), format.isJson(), terminal.out());
    }

    private static List<Finding> checkConfig(List<String> paths, HttpPreflight preflight) {
        String names = String.join(" ", paths);
        String fix = "Correct the configuration, and check it with: praetor validate " + names;
        try {
            RuntimeConfig config = ValidateCommand.load(paths, "");
            return List.of(
                    Finding.ok("config", "The configuration in " + names + " is valid"),
                    preflight.settings(names, config));
        } catch (ConfigException e) {
            return List.of(Finding.fail("config", e.text().strip(), fix));
        } catch (StartException e) {
            return List.of(Finding.fail("config", e.text().strip(), fix));
        }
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
