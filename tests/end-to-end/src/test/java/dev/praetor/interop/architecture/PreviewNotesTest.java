package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status page's list of preview features agrees with the notes on their own pages. */
final class PreviewNotesTest {

    private static final String STATUS = "docs/reference/status.md";
    private static final String HEADING = "\n## Preview features\n";

    @Test
    void exactlyTheListedFeaturesHaveANote() throws IOException {
        ProjectFiles project = new ProjectFiles(Executable.root());

        assertThat(notes(project))
                .as("the places with a preview note, compared with the links in %s", STATUS)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(listedFeatures(project));
    }

    /** Returns the links in the first column of the table of preview features. */
    private static List<String> listedFeatures(ProjectFiles project) {
        String status = project.read(STATUS);
        assertThat(status).contains(HEADING);
        return status.substring(status.indexOf(HEADING) + HEADING.length())
                .lines()
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| "))
                .flatMap(row -> links(STATUS, row.substring(0, row.indexOf('|', 1))).stream())
                .toList();
    }

    /** Returns the page of each note, with its section's anchor unless the note is in the page's introduction. */
    private static List<String> notes(ProjectFiles project) {
        List<String> notes = new ArrayList<>();
        for (String file : project.markdown()) {
            String place = file;
            for (String line : project.read(file).lines().toList()) {
                if (line.matches("#{2,6} .+")) {
                    place = file + "#"
                            + MarkdownPage.parse(line).anchors().iterator().next();
                } else if (line.startsWith("> ") && links(file, line).contains(STATUS + "#preview-features")) {
                    notes.add(place);
                }
            }
        }
        return notes;
    }

    private static List<String> links(String page, String text) {
        return MarkdownPage.parse(text).targets().stream()
                .map(target -> Path.of(page).resolveSibling(target).normalize().toString())
                .toList();
    }
}
