package dev.praetor.cli.command;

import dev.praetor.base.Build;
import dev.praetor.base.Version;
import dev.praetor.base.json.JsonText;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/**
 * {@code version}: the first line names the compatible Consul release, which tools parse; Praetor's own version
 * follows.
 */
public final class VersionCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> format = flags.string("format", "pretty", "Output format: pretty or json.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parse(arguments, flags, terminal);
        return switch (format.get()) {
            case "pretty" -> print(terminal, pretty(Build.current()));
            case "json" -> print(terminal, json(Build.current()));
            default -> {
                terminal.error().println("Unknown format: " + format.get());
                yield 1;
            }
        };
    }

    private static int print(Terminal terminal, String text) {
        terminal.out().println(text);
        return 0;
    }

    private static String pretty(Build build) {
        return "Consul v" + Version.RELEASE + "\nRevision " + build.displayRevision() + "\nBuild Date "
                + build.displayDate()
                + "\nProtocol " + Version.PROTOCOL + " spoken by default, understands " + Version.PROTOCOL_MINIMUM
                + " to " + Version.PROTOCOL_MAXIMUM
                + " (agent will automatically use protocol >2 when speaking to compatible agents)\n"
                + (build.runsAsConsul() ? "" : "Praetor " + build.label() + "\n");
    }

    /** Consul's fields keep the values of {@code /v1/agent/version}, with which scripts may compare them. */
    private static String json(Build build) {
        return "{\n   \"Version\": \"" + Version.RELEASE + "\",\n   \"Revision\": \"" + Version.REVISION
                + "\",\n   \"Prerelease\": \"\",\n   \"BuildDate\": \"" + Version.BUILD_DATE
                + "\",\n   \"RPC\": {\n      \"Default\": " + Version.PROTOCOL + ",\n      \"Min\": "
                + Version.PROTOCOL_MINIMUM + ",\n      \"Max\": " + Version.PROTOCOL_MAXIMUM + "\n   }"
                + (build.runsAsConsul() ? "" : praetorMember(build)) + "\n}";
    }

    private static String praetorMember(Build build) {
        StringBuilder json = new StringBuilder(",\n   \"Praetor\": {\n      \"Version\": ");
        JsonText.quote(json, build.version());
        JsonText.quote(json.append(",\n      \"Commit\": "), build.commit());
        JsonText.quote(json.append(",\n      \"BuildDate\": "), build.date());
        return json.append("\n   }").toString();
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor version [options]

              Prints the compatible Consul version, then Praetor's version and commit.\
            """, new FlagSet(), flags);
    }
}
