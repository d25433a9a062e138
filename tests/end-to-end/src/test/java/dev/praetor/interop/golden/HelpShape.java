package dev.praetor.interop.golden;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces help output to the parts that must match Consul's: the usage line, the flags with their value types, and the
 * subcommands.
 */
final class HelpShape {

    private static final Pattern USAGE = Pattern.compile("^Usage: (?:consul|praetor)( .*)$", Pattern.MULTILINE);
    private static final Pattern FLAG = Pattern.compile("^ {2}(-[\\w-]+(?:=\\S+)?)", Pattern.MULTILINE);
    private static final Pattern UNLISTED_FLAG = Pattern.compile(" -(?:namespace|partition)=<default>");
    private static final Pattern SUBCOMMANDS =
            Pattern.compile("^(?:Subcommands|Available commands are):$", Pattern.MULTILINE);
    private static final Pattern SUBCOMMAND = Pattern.compile("^ {4}([a-z][\\w-]*)(?: {2,}|$)", Pattern.MULTILINE);

    /** Matches a description in the flag list that follows a usage error, up to the flag's default. */
    private static final Pattern DESCRIPTION = Pattern.compile("(?m)(?<=^ {4}\\t).*?(?=( \\(default .*\\))?$)");

    private HelpShape() {}

    /** Returns the reduced form of help output. Other output loses only the descriptions of flags. */
    static String of(String text) {
        Matcher usage = USAGE.matcher(text);
        if (!usage.find()) {
            return DESCRIPTION.matcher(text).replaceAll("<description>");
        }
        String rest = text.substring(usage.end());
        Matcher subcommands = SUBCOMMANDS.matcher(rest);
        List<String> commands = subcommands.find() ? sorted(SUBCOMMAND, rest.substring(subcommands.end())) : List.of();
        return text.substring(0, usage.start()) + "Usage: consul" + usage.group(1)
                + section("flags", sorted(FLAG, rest)) + section("subcommands", commands) + "\n";
    }

    /** Removes {@code -namespace} and {@code -partition} from Consul's reduced help, because Praetor's omits them. */
    static String withoutUnlistedFlags(String recorded) {
        return UNLISTED_FLAG.matcher(recorded).replaceAll("");
    }

    private static List<String> sorted(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .sorted()
                .toList();
    }

    private static String section(String name, List<String> words) {
        return words.isEmpty() ? "" : "\n<" + name + ": " + String.join(" ", words) + ">";
    }
}
