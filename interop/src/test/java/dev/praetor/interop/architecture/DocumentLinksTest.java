package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every relative link in the manual points to an existing file and heading, and the index is complete. */
final class DocumentLinksTest {

    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]*)(?:#([\\w-]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void everyLinkResolves() throws IOException {
        Path root = Executable.root();
        List<Path> pages = new ArrayList<>();
        for (String directory : List.of("", "docs", "docs/reference", "spec", "bench")) {
            try (Stream<Path> files = Files.list(root.resolve(directory))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        List<String> links = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            Matcher link = LINK.matcher(prose(page).replaceAll("`[^`\\n]*`", ""));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                links.add(link.group());
                if (!Files.exists(target)
                        || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                    broken.add(root.relativize(page) + ": " + link.group());
                }
            }
        }
        assertThat(links).isNotEmpty();
        assertThat(broken).isEmpty();
    }

    @Test
    void indexListsEveryPage() throws IOException {
        Path manual = Executable.root().resolve("docs");
        Path index = manual.resolve("README.md");
        List<Path> listed = LINK.matcher(prose(index))
                .results()
                .map(link -> manual.resolve(link.group(1)))
                .toList();
        try (Stream<Path> files = Files.walk(manual)) {
            assertThat(files.filter(file -> file.toString().endsWith(".md") && !file.equals(index)))
                    .as("pages that docs/README.md must link to")
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }

    private static String prose(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).replaceAll("");
    }

    /** The anchors that GitHub generates for a page's headings. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
