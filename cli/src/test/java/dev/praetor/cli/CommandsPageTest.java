package dev.praetor.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.GeneratedFile;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.command.GroupCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the list of commands from the help texts, and checks that those describe each flag. */
final class CommandsPageTest {

    private static final String PAGE = "docs/reference/commands.md";
    private static final Pattern USAGE = Pattern.compile("(?m)^ *Usage: praetor (.+)$");
    private static final Pattern OPTIONS = Pattern.compile("(?m)^(?:HTTP API|Command) Options$");
    private static final Pattern FLAG = Pattern.compile("(?m)^(?: {2}| {4})(-[\\w-]+(?:=<.+>)?)$((?:\\n {5}.*)*)");

    /** Matches a flag, or a word that Markdown would interpret. */
    private static final Pattern CODE =
            Pattern.compile("(?<![^ (])-[a-z][\\w-]*(?:=\\w+)?|\\S*[<*$\\[]\\S*(?<![.,;)])");

    private record Option(String name, String description) {}

    @Test
    void pageMatchesTheHelpTexts() throws IOException {
        ScopeFlags scope = new ScopeFlags(true);
        StringBuilder page = new StringBuilder(
                        "## Shared flags\n\nThe connection flags select the agent and the token:\n")
                .append(flagTable(new ClientFlags().flags().help()))
                .append("\nMany commands also accept some or all of the scope flags:\n")
                .append(flagTable(scope.serverFlags().help()))
                .append("\n"
                        + "Commands accept `-namespace` and `-partition` where Consul does, but their help omits"
                        + " them. Praetor has only the `default` namespace and partition.\n")
                .append("\n## All commands\n\n")
                .append(CommandNames.subcommands("").stream()
                        .map(name -> "[`%s`](#%s)".formatted(name, name))
                        .collect(joining(",\n", "", ".\n")));
        CommandNames.subcommands("").forEach(name -> page.append(section(name)));
        GeneratedFile.check(PAGE, page.toString());
    }

    /** The page has no tables of a command's own flags, so the help is their only reference. */
    @Test
    void helpDescribesEveryFlag() {
        List<Option> all = new ArrayList<>();
        for (String name : CommandNames.descendants("")) {
            String[] parts = OPTIONS.split(Commands.create(name).help(), 2);
            assertThat(parts[0]).as(name).startsWith("Usage: praetor ");
            List<Option> options = parts.length == 1 ? List.of() : options(parts[1]);
            assertThat(options).as(name).allMatch(option -> option.description().contains("."));
            all.addAll(options);
        }
        assertThat(all).extracting(Option::name).contains("-recurse", "-prune", "-node-meta=<key:value>");
    }

    @Test
    void helpBeginsWithTheCommandsOwnFlags() {
        assertThat(Commands.create("kv sync").help()).containsSubsequence("\n  -yes\n", "\n  -http-addr=");
        assertThat(CommandNames.descendants(""))
                .allSatisfy(
                        name -> assertThat(Commands.create(name).help()).doesNotContain("-namespace=", "-partition="));
    }

    @Test
    void pageListsExactlyTheSubcommandsThatConsulLacks() throws IOException {
        String list = Files.readString(GeneratedFile.root().resolve(PAGE))
                .split("lacks these subcommands:", 2)[1]
                .split("\n\n", 2)[0];

        assertThat(Pattern.compile("`([^`]+)`").matcher(list).results().map(name -> name.group(1)))
                .containsExactlyInAnyOrderElementsOf(CommandNames.EXTENSIONS);
    }

    private static String section(String name) {
        StringBuilder section = new StringBuilder("\n## %s\n\n%s.\n".formatted(name, summary(name)));
        if (!isGroup(name)) {
            section.append(usages(name).collect(joining("\npraetor ", "\n```text\npraetor ", "\n```\n")));
        }
        List<String> subcommands = CommandNames.descendants(name).stream()
                .filter(subcommand -> !isGroup(subcommand))
                .toList();
        if (!subcommands.isEmpty()) {
            section.append("\n| command | purpose |\n|---|---|\n");
        }
        for (String subcommand : subcommands) {
            String usage = usages(subcommand).findFirst().orElseThrow().replace(" [options]", "");
            section.append(row(usage, summary(subcommand)));
        }
        return section.toString();
    }

    private static boolean isGroup(String name) {
        return Commands.create(name) instanceof GroupCommand;
    }

    /** Returns the command's line in its parent's help. */
    private static String summary(String name) {
        int space = name.lastIndexOf(' ');
        String help = space < 0 ? CommandNames.list() : CommandNames.subcommandHelp(name.substring(0, space));
        Matcher line = Pattern.compile("(?m)^ +" + name.substring(space + 1) + " {4,}(.+)$")
                .matcher(help);
        assertThat(line.find()).as(name).isTrue();
        return markdown(line.group(1));
    }

    /** Returns each form of a command. As in Consul, the usage line of one command names another. */
    private static Stream<String> usages(String name) {
        return USAGE.matcher(Commands.create(name).help())
                .results()
                .map(match -> match.group(1).startsWith(name) ? match.group(1) : name);
    }

    private static List<Option> options(String help) {
        return FLAG.matcher(help)
                .results()
                .map(match -> new Option(match.group(1), markdown(match.group(2))))
                .toList();
    }

    private static String flagTable(String help) {
        return options(help).stream()
                .map(option -> row(option.name(), option.description()))
                .collect(joining("", "\n| flag | description |\n|---|---|\n", ""));
    }

    private static String row(String code, String description) {
        return "| `%s` | %s |\n".formatted(code.replace("|", "\\|"), description.replace("|", "\\|"));
    }

    private static String markdown(String text) {
        return CODE.matcher(text.strip().replaceAll("\\s+", " ")).replaceAll("`$0`");
    }
}
