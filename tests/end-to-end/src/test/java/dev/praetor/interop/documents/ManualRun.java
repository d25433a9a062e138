package dev.praetor.interop.documents;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Pages whose commands run in one shell, in order, because each continues where the previous page ended.
 *
 * @param mode where the pages run; {@code manual-runs.txt} describes the modes
 * @param pages paths from the repository's root
 */
public record ManualRun(String mode, List<String> pages) {

    private static final List<String> MODES = List.of("plain", "cluster", "integrations", "postgresql");

    public ManualRun {
        assertThat(mode).as("the mode of %s", pages).isIn(MODES);
    }

    /** Returns the runs of {@code manual-runs.txt}. */
    public static List<ManualRun> all() {
        return read("tests/end-to-end/src/test/resources/manual-runs.txt")
                .replaceAll("(?m)^#.*", "")
                .replaceAll("\n +", " ")
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> List.of(line.split(" +", -1)))
                .map(words -> new ManualRun(words.getFirst(), words.subList(1, words.size())))
                .toList();
    }

    /** Returns the runs in a mode, or only those with a page whose path contains {@code -Dpraetor.document=TEXT}. */
    static List<ManualRun> selected(String mode) {
        String chosen = System.getProperty("praetor.document", "");
        List<ManualRun> runs = all().stream()
                .filter(run -> run.mode.equals(mode))
                .filter(run -> run.pages.stream().anyMatch(page -> page.contains(chosen)))
                .toList();
        assertThat(runs).as("%s runs of \"%s\"", mode, chosen).isNotEmpty();
        return runs;
    }

    /** Returns whether a page has a runnable command that none of the runs executes. */
    public static boolean hasUnrunCommands(String page, List<ManualRun> runs) {
        List<ManualRun> own =
                runs.stream().filter(run -> run.pages.contains(page)).toList();
        return Block.of(read(page)).stream()
                .filter(Block::isRunnable)
                .anyMatch(block -> own.stream().noneMatch(run -> block.appliesTo(run.isOnCluster())));
    }

    boolean isOnCluster() {
        return mode.equals("cluster");
    }

    String text() {
        return pages.stream().map(ManualRun::read).collect(joining());
    }

    /** Turns a line number in {@link #text} into {@code PAGE:LINE}. */
    String locate(int line) {
        long remaining = line;
        for (String page : pages) {
            long length = read(page).lines().count();
            if (remaining <= length) {
                return page + ":" + remaining;
            }
            remaining -= length;
        }
        throw new IllegalArgumentException("line " + line + " is past the end of " + this);
    }

    @Override
    public String toString() {
        return String.join(" + ", pages);
    }

    private static String read(String file) {
        try {
            return Files.readString(Executable.root().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
