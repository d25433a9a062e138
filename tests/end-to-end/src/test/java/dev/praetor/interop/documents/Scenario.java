package dev.praetor.interop.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test page that includes parts of the manual, so that it runs the text that readers see.
 *
 * <ul>
 *   <li>{@code <!-- include: PAGE -->} includes a whole page
 *   <li>{@code <!-- include on=s1: PAGE TEXT -->} includes the only block that contains the text. The words before the
 *       colon replace the {@linkplain Block block's} own, such as {@code unrun=REASON}
 * </ul>
 */
final class Scenario {

    private static final Pattern INCLUDE = Pattern.compile("<!-- include([^:]*): (\\S+) ?(.*) -->");

    private final List<String> lines = new ArrayList<>();
    private final List<String> locations = new ArrayList<>();

    Scenario(Path file) throws IOException {
        List<String> source = Files.readAllLines(file);
        for (int at = 0; at < source.size(); at++) {
            Matcher include = INCLUDE.matcher(source.get(at));
            if (include.matches()) {
                include(include.group(2), include.group(3), include.group(1));
            } else {
                add(String.valueOf(file.getFileName()), at + 1, source.get(at));
            }
        }
    }

    String text() {
        return String.join("\n", lines);
    }

    /** Turns a line number in {@link #text} into {@code FILE:LINE}. */
    String locate(int line) {
        return locations.get(line - 1);
    }

    private void include(String page, String text, String note) throws IOException {
        String content = Files.readString(Executable.root().resolve(page));
        if (text.isEmpty()) {
            add(page, 1, content);
            return;
        }
        List<Block> found = Block.of(content).stream()
                .filter(block -> block.lines().stream().anyMatch(line -> line.contains(text)))
                .toList();
        assertThat(found).as("the blocks of %s that contain \"%s\"", page, text).hasSize(1);
        Block block = found.getFirst();
        add(page, block.line(), "```" + block.language() + note + "\n" + String.join("\n", block.lines()) + "\n```");
    }

    private void add(String file, int firstLine, String text) {
        int number = firstLine;
        for (String line : text.split("\n", -1)) {
            lines.add(line);
            locations.add(file + ":" + number++);
        }
    }
}
