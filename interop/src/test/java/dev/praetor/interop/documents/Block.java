package dev.praetor.interop.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fenced block of a page.
 *
 * <p>What follows the language on the opening line tells the test what to do with it; readers do not see it:
 *
 * <ul>
 *   <li>{@code console}: each line after {@code $} is a command, the lines after it are what it prints
 *   <li>{@code console agent}: starts an agent that goes on running, and waits until it has a leader
 *   <li>{@code console unrun=REASON}: not run, for the reason that follows
 *   <li>{@code json file=NAME} and the like: a file that later commands of the page use
 *   <li>{@code console on=s1,s2} and {@code json file=NAME on=s1,s2}: the same on each of these {@linkplain Terminal#machines machines}
 * </ul>
 *
 * <p>A line {@code <!-- run: COMMAND -->} or {@code <!-- run on=s1: COMMAND -->} is a command that readers do not see: it prepares the next block or checks
 * the previous one.
 *
 * @param line the line of the page on which the block opens, from 1
 * @param language the first word of the opening line, empty if there is none
 * @param note the rest of the opening line
 */
record Block(int line, String language, String note, List<String> lines) {

    private static final Pattern FENCE = Pattern.compile("\\s*```(\\w*)\\s*(.*)");
    private static final Pattern UNSEEN = Pattern.compile("\\s*<!-- run((?: on=[\\w,]+)?): (.*) -->");

    /** The blocks of a page, in order. */
    static List<Block> of(String page) {
        List<Block> blocks = new ArrayList<>();
        List<String> lines = page.lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            Matcher unseen = UNSEEN.matcher(lines.get(at));
            if (unseen.matches()) {
                blocks.add(new Block(at, "console", unseen.group(1).strip(), List.of("$ " + unseen.group(2))));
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

    boolean isRun() {
        return language.equals("console") && !note.startsWith("unrun=");
    }

    boolean startsAgent() {
        return note.equals("agent");
    }

    /** The name of the file that the block is the content of, empty if it is none. */
    String file() {
        return option("file=");
    }

    /** The machines that the block applies to, empty for the page's own shell. */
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

    /** The commands of a console block with what they print. */
    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        for (int at = 0; at < lines.size(); ) {
            int start = at;
            StringBuilder text = new StringBuilder(lines.get(at++).substring("$ ".length()));
            while (at < lines.size() && isUnfinished(text)) {
                text.append('\n').append(lines.get(at++));
            }
            List<String> shown = new ArrayList<>();
            while (at < lines.size() && !lines.get(at).startsWith("$ ")) {
                shown.add(lines.get(at++));
            }
            commands.add(new Command(line + 1 + start, text.toString(), String.join("\n", shown)));
        }
        return commands;
    }

    /** Whether a command goes on in the next line: after a backslash, within single quotes, or until a brace at the end closes a function. */
    private static boolean isUnfinished(StringBuilder command) {
        long quotes = command.chars().filter(each -> each == '\'').count();
        char last = command.charAt(command.length() - 1);
        return quotes % 2 == 1 || last == '\\' || command.indexOf("() {\n") > 0 && last != '}' || last == '{';
    }

    /**
     * A command of a page.
     *
     * @param line where it stands, from 1
     * @param shown what the page says that it prints, empty for nothing said
     */
    record Command(int line, String text, String shown) {}
}
