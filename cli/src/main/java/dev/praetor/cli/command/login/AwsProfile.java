package dev.praetor.cli.command.login;

import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the selected profile from the shared AWS credentials and config files. A missing file has no settings. */
final class AwsProfile {

    private static final Pattern SECTION = Pattern.compile("\\[([^]]*)].*");
    private static final Pattern SETTING = Pattern.compile("([^=:]+)[=:](.*)");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)[#;]");

    private AwsProfile() {}

    /** From {@code ~/.aws/credentials}, whose sections are {@code [name]}. */
    static Map<String, String> credentials(Terminal terminal) {
        return parse(read(terminal, "AWS_SHARED_CREDENTIALS_FILE", "credentials"), name(terminal)::equals);
    }

    /** From {@code ~/.aws/config}, whose sections are {@code [profile name]} and {@code [default]}. */
    static Map<String, String> config(Terminal terminal) {
        String name = name(terminal);
        Pattern section = Pattern.compile(
                "profile\\s+([\"']?)" + Pattern.quote(name) + "\\1" + (name.equals("default") ? "|default" : ""));
        return parse(read(terminal, "AWS_CONFIG_FILE", "config"), section.asMatchPredicate());
    }

    private static String name(Terminal terminal) {
        String name = terminal.variable("AWS_PROFILE");
        name = name.isEmpty() ? terminal.variable("AWS_DEFAULT_PROFILE") : name;
        return name.isEmpty() ? "default" : name;
    }

    private static String read(Terminal terminal, String variable, String file) {
        String path = terminal.variable(variable);
        try {
            return DataArgument.textOfFile(path.isEmpty() ? terminal.variable("HOME") + "/.aws/" + file : path);
        } catch (IOException missing) {
            return "";
        }
    }

    /** Skips comments, and the nested settings that are indented below a line such as {@code s3 =}. */
    private static Map<String, String> parse(String file, Predicate<String> isWanted) {
        Map<String, String> settings = new HashMap<>();
        boolean inSection = false;
        int parentIndent = Integer.MAX_VALUE;
        for (String line : file.lines().toList()) {
            String text = COMMENT.split(line, 2)[0].strip();
            int indent = line.length() - line.stripLeading().length();
            Matcher section = SECTION.matcher(line.strip());
            Matcher setting = SETTING.matcher(text);
            if (section.matches()) {
                inSection = isWanted.test(section.group(1).strip());
                parentIndent = Integer.MAX_VALUE;
            } else if (inSection && indent <= parentIndent && setting.matches()) {
                String value = setting.group(2).strip();
                settings.put(setting.group(1).strip().toLowerCase(Locale.ROOT), value);
                parentIndent = value.isEmpty() ? indent : Integer.MAX_VALUE;
            }
        }
        return settings;
    }
}
