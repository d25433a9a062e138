package dev.praetor.cli;

import dev.praetor.cli.completion.HelpFlags;
import dev.praetor.cli.completion.Shell;
import dev.praetor.cli.completion.TypedLine;
import dev.praetor.cli.completion.Values;
import dev.praetor.cli.terminal.Terminal;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Shell completion for {@code complete -C praetor praetor}: commands, flags, their values and arguments. */
final class Completion {

    /** The shell blocks while it waits, so an agent that does not respond must not hold it up for long. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private Completion() {}

    /** Returns the output lines for the shell's {@code COMP_} variables. Prints nothing, not even errors. */
    static List<String> of(List<String> arguments, Terminal terminal, Duration timeout) {
        TypedLine line = TypedLine.parse(beforeCursor(terminal));
        PrintStream discard = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Terminal silent = new Terminal(terminal.in(), discard, discard, terminal.environment());

        Shell shell = Shell.of(terminal.environment());
        return candidates(line, silent, timeout).stream()
                .filter(candidate -> candidate.startsWith(line.current()))
                .sorted()
                .distinct()
                .map(candidate -> shell.format(candidate, line, arguments))
                .filter(Objects::nonNull)
                .toList();
    }

    private static String beforeCursor(Terminal terminal) {
        String line = terminal.environment().getOrDefault("COMP_LINE", "");
        String point = terminal.variable("COMP_POINT");
        return point.matches("[0-9]{1,9}") && Integer.parseInt(point) < line.codePointCount(0, line.length())
                ? line.substring(0, line.offsetByCodePoints(0, Integer.parseInt(point)))
                : line;
    }

    private static Collection<String> candidates(TypedLine line, Terminal terminal, Duration timeout) {
        if (line.words().isEmpty()) {
            return List.of();
        }
        String command = "";
        List<String> rest = new ArrayList<>();
        for (String word : line.words().subList(1, line.words().size())) {
            if (CommandNames.subcommands(command).contains(word)) {
                command = command.isEmpty() ? word : command + " " + word;
                rest.clear();
            } else {
                rest.add(word);
            }
        }
        if (command.isEmpty()) {
            return line.current().startsWith("-") ? CommandNames.GLOBAL_FLAGS : CommandNames.subcommands("");
        }
        List<String> found = new ArrayList<>(afterCommand(command, rest, line.current(), terminal, timeout));
        if (rest.isEmpty()) {
            found.addAll(CommandNames.subcommands(command));
        }
        return List.copyOf(found);
    }

    /** Follows the flag parser: a flag's value may be the next word, and flags end at the first argument. */
    private static List<String> afterCommand(
            String command, List<String> words, String current, Terminal terminal, Duration timeout) {
        Map<String, Boolean> flags = HelpFlags.of(Commands.create(command).help());
        Map<String, String> given = new HashMap<>();
        int next = 0;
        while (next < words.size() && words.get(next).matches("(?s)--?[^-].*")) {
            String[] flag = nameAndValue(words.get(next++));
            if (flag.length == 2 || !flags.getOrDefault(flag[0], false)) {
                given.put(flag[0], flag.length == 2 ? flag[1] : "true");
            } else if (next == words.size()) {
                return new Values(command, given, terminal, timeout).ofFlag(flag[0], current);
            } else {
                given.put(flag[0], words.get(next++));
            }
        }
        Values values = new Values(command, given, terminal, timeout);
        if (next < words.size() || !current.startsWith("-")) {
            boolean separator = next < words.size() && words.get(next).equals("--");
            // A key or service named like a flag, such as -http-addr=HOST, would be parsed as one.
            boolean flagsEnded = next < words.size();
            return values.ofArgument(words.size() - next - (separator ? 1 : 0), current).stream()
                    .filter(name -> flagsEnded || !name.startsWith("-"))
                    .toList();
        }
        String[] flag = nameAndValue(current);
        if (flag.length == 1) {
            String dashes = current.startsWith("--") ? "--" : "-";
            return flags.keySet().stream().map(name -> dashes + name).toList();
        }
        if (!flags.containsKey(flag[0])) {
            return List.of();
        }
        String start = current.substring(0, current.indexOf('=') + 1);
        return (flags.getOrDefault(flag[0], false) ? values.ofFlag(flag[0], flag[1]) : List.of("false", "true"))
                .stream().map(value -> start + value).toList();
    }

    private static String[] nameAndValue(String flag) {
        return flag.substring(flag.startsWith("--") ? 2 : 1).split("=", 2);
    }
}
