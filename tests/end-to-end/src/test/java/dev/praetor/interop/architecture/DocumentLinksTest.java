package dev.praetor.interop.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.documents.ManualRun;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every relative link in a Markdown file resolves, and every page of the manual is in an index and is tested. */
final class DocumentLinksTest {

    private static final String INDEX = "docs/README.md";
    private static final List<String> INDEXES = List.of(INDEX, "docs/topics.md", "docs/internals/README.md");
    private static final Pattern EXTERNAL = Pattern.compile("[a-z][a-z+.-]*:.*");

    private static final String SAMPLE_PAGE = """
        # Keys
        ## Limits
        ## Limits
        ## `kv get` and [TTLs](kv.md), in 1.2
        1. A step:

           ```sh
           # Comment
           ```
        """;

    @Test
    void everyLinkResolves() throws IOException {
        ProjectFiles project = new ProjectFiles(Executable.root());

        assertThat(project.page(INDEX).targets()).isNotEmpty();
        assertThat(brokenLinks(project)).isEmpty();
    }

    @Test
    void indexListsEveryPage() throws IOException {
        assertThat(unlistedPages(new ProjectFiles(Executable.root()), INDEXES))
                .as("pages without a table row in one of %s", INDEXES)
                .isEmpty();
    }

    @Test
    void everyPageOfTheGuideLeadsToTheNext() throws IOException {
        assertThat(deadEnds(new ProjectFiles(Executable.root())))
                .as("pages whose last paragraph is not \"Next: \" and a link to the following row of %s", INDEX)
                .isEmpty();
    }

    @Test
    void reportsPageOfTheGuideThatLeadsElsewhere(@TempDir Path root) throws IOException {
        ProjectFiles project = ProjectFiles.create(
                root,
                Map.ofEntries(
                        Map.entry(INDEX, "| [A](a.md) |\n| [B](b.md) |\n| [C](c.md) |\n| [D](d.md) |"),
                        Map.entry("docs/a.md", "# A\n\nNext: [B](b.md) follows.\n"),
                        Map.entry("docs/b.md", "# B\n\nNext: [D](d.md) skips [C](c.md).\n"),
                        Map.entry("docs/c.md", "Next: [D](d.md) follows.\n\n## A later section\n"),
                        Map.entry("docs/d.md", "# D")));

        assertThat(deadEnds(project)).containsExactly("docs/b.md", "docs/c.md");
    }

    @Test
    void everyPageWithCommandsIsInARun() throws IOException {
        assertThat(untestedPages(ManualRun.all()))
                .as("pages with runnable commands that manual-runs.txt does not list")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[a](missing.md)",
                "[a](KV.md)",
                "[a](/docs/deep/er/kv.md)",
                "[a](../../../../outside.md)",
                "[a](kv.md#missing)",
                "[a](kv.md#limits-2)",
                "[a](kv.md#comment)",
                "[a](#missing)",
                "[a](../../alerts.yml#anchor)",
                "[wrapped\ntext](missing.md \"Title\")",
                "[`code`](missing.md) and `code`",
                "An unpaired `\n\n[a](missing.md) `",
                "![a](missing.png)",
                "<img alt=\"a\" src=\"missing.png\">",
                "[a][label]\n\n[label]: kv.md#missing",
                "[a][undefined]",
                "- Item\n\n  ```\n  code\n  ```\n\n[a](missing.md)"
            })
    void reportsBrokenLink(String text, @TempDir Path root) throws IOException {
        assertThat(brokenLinks(sample(root, text))).singleElement().asString().startsWith("docs/deep/er/page.md: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[a](kv.md) [b](./kv.md#limits-1) [c](<kv.md> \"Title\")",
                "[a](kv.md#kv-get-and-ttls-in-12)",
                "[a](../../alerts.yml) [b](../) [c](https://example.com/missing.md)",
                "[a][Label] and rows[0][1]\n\n[label]: kv.md#keys",
                "`[a](missing.md)` and `` ` [a](missing.md) ``",
                "<!-- run: echo [a](missing.md) -->",
                "- Item\n\n    ~~~\n    [a](missing.md)\n    ~~~",
                "````\n```\n[a](missing.md)\n```\n````"
            })
    void acceptsValidLinksAndCode(String text, @TempDir Path root) throws IOException {
        assertThat(brokenLinks(sample(root, text))).isEmpty();
    }

    @Test
    void reportsPageWithoutARowInTheIndex(@TempDir Path root) throws IOException {
        String index = "Read [this](b/mentioned.md).\n\n| [Listed](a/listed.md) | [This](b/mentioned.md) too |";
        ProjectFiles project =
                ProjectFiles.create(root, Map.of(INDEX, index, "docs/a/listed.md", "", "docs/b/mentioned.md", ""));

        assertThat(unlistedPages(project, List.of(INDEX))).containsExactly("docs/b/mentioned.md");
    }

    @Test
    void reportsPageWithCommandsOutsideAllRuns() throws IOException {
        assertThat(untestedPages(List.of())).contains("README.md").doesNotContain(INDEX);
    }

    @Test
    void reportsPageWhoseRunsSkipACommand() throws IOException {
        String page = "docs/develop/kv.md";
        assertThat(untestedPages(List.of(new ManualRun("cluster", List.of(page)))))
                .contains(page);
        assertThat(untestedPages(List.of(new ManualRun("plain", List.of(page)))))
                .doesNotContain(page);
    }

    private static ProjectFiles sample(Path root, String text) throws IOException {
        return ProjectFiles.create(
                root, Map.of("docs/deep/er/page.md", text, "docs/deep/er/kv.md", SAMPLE_PAGE, "docs/alerts.yml", ""));
    }

    private static List<String> brokenLinks(ProjectFiles project) {
        List<String> broken = new ArrayList<>();
        for (String file : project.markdown()) {
            if (file.contains("/src/test/resources/")) {
                continue;
            }
            MarkdownPage page = project.page(file);
            page.undefinedLabels().forEach(label -> broken.add(file + ": [" + label + "] is not defined"));
            for (String target : page.targets()) {
                String[] parts = URLDecoder.decode(target, UTF_8).split("#", 2);
                if (!EXTERNAL.matcher(target).matches()
                        && !project.has(resolve(file, parts[0]), parts.length > 1 ? parts[1] : "")) {
                    broken.add(file + ": " + target);
                }
            }
        }
        return broken;
    }

    /** Only the first link of a table row counts, because the site's navigation is built from those. */
    private static List<String> listedPages(ProjectFiles project, String index) {
        return project.read(index)
                .lines()
                .filter(line -> line.startsWith("| ["))
                .flatMap(row -> MarkdownPage.parse(row).targets().stream().limit(1))
                .map(target -> resolve(index, target))
                .toList();
    }

    private static List<String> deadEnds(ProjectFiles project) {
        List<String> guide = listedPages(project, INDEX);
        List<String> deadEnds = new ArrayList<>();
        for (int at = 0; at + 1 < guide.size(); at++) {
            String page = guide.get(at);
            String last = List.of(project.read(page).strip().split("\n\n", -1)).getLast();
            if (!last.startsWith("Next: [")
                    || !resolve(page, MarkdownPage.parse(last).targets().getFirst())
                            .equals(guide.get(at + 1))) {
                deadEnds.add(page);
            }
        }
        return deadEnds;
    }

    private static List<String> unlistedPages(ProjectFiles project, List<String> indexes) {
        Set<String> listed = indexes.stream()
                .flatMap(index -> listedPages(project, index).stream())
                .collect(toSet());
        return project.markdown().stream()
                .filter(file -> ProjectFiles.isManual(file) && !indexes.contains(file) && !listed.contains(file))
                .toList();
    }

    private static List<String> untestedPages(List<ManualRun> runs) throws IOException {
        return new ProjectFiles(Executable.root())
                .markdown().stream()
                        .filter(file -> file.startsWith("docs/") || file.equals("README.md"))
                        .filter(file -> ManualRun.hasUnrunCommands(file, runs))
                        .toList();
    }

    private static String resolve(String page, String path) {
        return path.isEmpty()
                ? page
                : Path.of(page).resolveSibling(path).normalize().toString();
    }
}
