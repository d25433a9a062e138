package dev.praetor.interop.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fenced code block in a documentation page.
 *
 * <p>The info string on the opening line tells the test how to treat the block. It is not rendered:
 *
 * <ul>
 *   <li>{@code console}: a line that starts with {@code $} is a command, and the following lines are its output
 *   <li>{@code console agent}: starts an agent in the background and waits for a leader
 *   <li>{@code console dev}: like {@code agent} blocks, skipped when the page runs on a cluster from {@code init}
 *   <li>{@code console cluster}: runs only on such a cluster
 *   <li>{@code console unrun=REASON}: skipped for the given reason
 *   <li>{@code json file=NAME} (or another language): a file that later commands use
 *   <li>{@code console on=s1,s2} and {@code json file=NAME on=s1,s2}: applied on each of these
 *       {@linkplain Terminal#machines machines}
 * </ul>
 *
 * <p>A line {@code <!-- run: COMMAND -->} or {@code <!-- run on=s1: COMMAND -->} is a hidden command that sets up the
 * next block or checks the previous block.
 *
 * @param line the 1-based line number of the opening fence
 * @param language the first word of the info string, or empty
 * @param note the rest of the info string
 */
record Block(int line, String language, String note, List<String> lines) {

    private static final Pattern FENCE = Pattern.compile("\\s*```(\\w*)\\s*(.*)");
    private static final Pattern HIDDEN_COMMAND = Pattern.compile("\\s*<!-- run((?: on=[\\w,]+)?): (.*) -->");

    /** Parses the blocks of a page, in order. */
    static List<Block> of(String page) {
        List<Block> blocks = new ArrayList<>();
        List<String> lines = page.lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            Matcher hidden = HIDDEN_COMMAND.matcher(lines.get(at));
            if (hidden.matches()) {
                blocks.add(new Block(at, "console", hidden.group(1).strip(), List.of("$ " + hidden.group(2))));
            }
            Matcher opening = FENCE.matcher(lines.get(at));
            if (!opening.matches()) {
                continue;
            }
            int indent = lines.get(at).indexOf('`');
            int first = at + 1;
            int end = first;
            while (!lines.get(end).strip().equals("```")) {
                end++;
            }
            List<String> content = lines.subList(first, end).stream()
                    .map(line -> line.substring(Math.min(indent, line.length())))
                    .toList();
            blocks.add(new Block(first, opening.group(1), opening.group(2).strip(), content));
            at = end;
        }
        return blocks;
    }

    boolean isRunnable() {
        return language.equals("console") && !note.startsWith("unrun=");
    }

    boolean appliesTo(boolean cluster) {
        return cluster ? !startsAgent() && !note.equals("dev") : !note.equals("cluster");
    }

    boolean startsAgent() {
        return note.equals("agent");
    }

    /** Returns the name of the file that this block defines, or an empty string. */
    String file() {
        return option("file=");
    }

    /** Returns the machines that the block applies to, or an empty list for the page's main shell. */
    List<String> machines() {
        String names = option("on=");
        return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
    }

    private String option(String prefix) {
        return Stream.of(note.split(" ", -1))
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    /** Returns the commands of a console block with their expected output. */
    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        for (int at = 0; at < lines.size(); ) {
            int start = at;
            StringBuilder text = new StringBuilder(lines.get(at++).substring("$ ".length()));
            while (at < lines.size() && isUnfinished(text)) {
                text.append('\n').append(lines.get(at++));
            }
            List<String> expectedOutput = new ArrayList<>();
            while (at < lines.size() && !lines.get(at).startsWith("$ ")) {
                expectedOutput.add(lines.get(at++));
            }
            commands.add(new Command(line + 1 + start, text.toString(), String.join("\n", expectedOutput)));
        }
        return commands;
    }

    /**
     * Returns whether a command continues on the next line: after a backslash, inside single quotes, or inside a
     * function body.
     */
    private static boolean isUnfinished(StringBuilder command) {
        long quotes = command.chars().filter(each -> each == '\'').count();
        char last = command.charAt(command.length() - 1);
        return quotes % 2 == 1 || last == '\\' || command.indexOf("() {\n") > 0 && last != '}' || last == '{';
    }

    /**
     * A command in a page.
     *
     * @param line the 1-based line number
     * @param expectedOutput the output that the page shows, or empty
     */
    record Command(int line, String text, String expectedOutput) {}
}
