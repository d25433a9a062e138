package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.doctor.Finding;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code doctor}: prints the findings of the agent's and the servers' checks. */
public final class DoctorCommand implements Command {
    private static final int FAILED = 2;

    private final FlagSet flags = new FlagSet();
    private final Setting<String> format = flags.string("format", "pretty", "Output format: pretty or json.");
    private final ScopedRequests requests = new ScopedRequests(flags, 0);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> extra = requests.parse(arguments, terminal);
        if (!extra.isEmpty()) {
            terminal.error().println("Too many arguments (expected 0, got " + extra.size() + ")");
            return FAILED;
        }
        if (!List.of("pretty", "json").contains(format.get())) {
            terminal.error().println("Unknown format: " + format.get() + "; use pretty or json");
            return FAILED;
        }
        ConsulClient agent = requests.connect(terminal);
        try {
            Object report =
                    agent.get(requests.inDatacenter("/v1/praetor/doctor")).json();
            List<Map<String, @Nullable Object>> findings = Fields.objects(report);
            if (format.get().equals("json")) {
                terminal.out().println(new String(IndentedJson.write(report, "    "), StandardCharsets.UTF_8));
            } else {
                findings.forEach(finding -> print(finding, terminal));
            }
            return findings.stream()
                    .mapToInt(finding -> Finding.severity(Fields.text(finding, "Level")))
                    .max()
                    .orElse(FAILED);
        } catch (ClientException e) {
            terminal.error().println("Error checking the cluster: " + e.getMessage());
            return FAILED;
        }
    }

    private static void print(Map<String, @Nullable Object> finding, Terminal terminal) {
        terminal.out()
                .println("%-5s %-13s %s"
                        .formatted(
                                Fields.text(finding, "Level"),
                                Fields.text(finding, "ID"),
                                Fields.text(finding, "Message")));
        String fix = Fields.text(finding, "Fix");
        if (!fix.isEmpty()) {
            terminal.out().println(" ".repeat(20) + "Fix: " + fix);
        }
    }

    @Override
    public int abortedExitCode() {
        return FAILED;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor doctor [options]

              Checks the servers and the agent for common problems, and prints a fix for
              each. It works without a leader.

              Exits with 0 if all checks pass, 1 after a warning, and 2 after a failure or
              if the checks cannot run.\
            """);
    }
}
