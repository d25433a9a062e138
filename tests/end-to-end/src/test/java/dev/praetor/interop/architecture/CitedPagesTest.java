package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the pages that messages, comments, scripts, alerts and the web UI cite.
 *
 * <p>A page of the manual is cited by its path and anchor, in one string literal:
 * {@code docs/operate/failures/damaged-files.md#old-copies}. The architecture and pages outside the manual may also be
 * cited by name and number: {@code semantics.md row 4.4}, {@code cli.md section 2}.
 */
final class CitedPagesTest {

    /** Recordings, generated and third-party files, and code that names pages which do not exist. */
    private static final Pattern UNCHECKED =
            Pattern.compile("\\.(?:md|png|gz|jar|zip)$|package-lock\\.json$|^agent/ui/dist/"
                    + "|/resources/(?:golden|released)/|/notices/licenses/|/(?:CitedPages|DocumentLinks|SoakScript)Test\\.java$"
                    + "|^tools/site/\\.vitepress/pages\\.ts$");

    /** Skips Markdown links. They are the source of a generated page, where {@link DocumentLinksTest} checks them. */
    private static final Pattern CITATION = Pattern.compile("(?<![\\w/.-])(?<!]\\()(?<path>[\\w/.-]*\\w\\.md)\\b"
            + "(?:#(?<anchor>[\\w-]*)|,?(?: end of)? (?:sections?|rows?)?\\s*(?<number>\\d+(?:\\.\\d+)*))?");

    /** A section that is named by its quoted title, or an anchor in a string literal of its own. */
    private static final Pattern UNVERIFIABLE = Pattern.compile("[\"”] in[ \"+]+docs/[\\w/-]+\\.md"
            + "|docs/[a-z][\\w/-]*\\.md(?:,? \\(?\\\\?[\"“][A-Z]|\" \\+ \"#)"
            + "|[\"”] in the (?:\\w+ )?(?:guide|manual)\\b");

    private static final Pattern LINE_BREAK = Pattern.compile("\\n\\s*(?:\\*|//|#)?\\s*");

    @Test
    void citedPagesAndSectionsExist() throws IOException {
        assertThat(badCitations(new ProjectFiles(Executable.root())))
                .as("citations that do not resolve; cite the manual as docs/DIRECTORY/PAGE.md#anchor")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "see docs/operate/missing.md",
                "see docs/operate/recovery.md#missing.",
                "/usr/share/doc/praetor/docs/recovery.md",
                "see \\\"Old copies\\\" in recovery.md",
                "see ../operate/recovery.md",
                "see \\\"Old copies\\\" in\"\n    + \" docs/operate/recovery.md",
                "(docs/operate/recovery.md, \"Old copies\")",
                "follow “Old copies”\n    in the recovery guide",
                "\"docs/operate/\"\n    + \"recovery.md\"",
                "\"docs/operate/recovery.md\"\n    + \"#old-copies\"",
                "\"docs/operate/recovery.md#old-\"\n    + \"copies\"",
                "cli.md\n * section 3",
                "ARCHITECTURE.md section 2"
            })
    void reportsBadCitation(String text, @TempDir Path root) throws IOException {
        assertThat(badCitations(sample(root, "Advice.java", text))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"docs/monitoring/alerts.yml", "docs/monitoring/dashboard.json", "agent/ui/src/A.tsx", ".ci/run"})
    void readsEveryKindOfFile(String file, @TempDir Path root) throws IOException {
        assertThat(badCitations(sample(root, file, "See docs/missing.md.")))
                .containsExactly(file + ": docs/missing.md");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(see docs/operate/recovery.md#old-copies).",
                "/usr/share/doc/praetor/docs/operate/recovery.md.",
                "Cli.md\n * section 2, docs/internals/consul/cli.md and ARCHITECTURE.md section 1",
                "a [link](../operate/recovery.md), and files such as *.md"
            })
    void acceptsValidCitation(String text, @TempDir Path root) throws IOException {
        assertThat(badCitations(sample(root, "Advice.java", text))).isEmpty();
    }

    private static ProjectFiles sample(Path root, String file, String text) throws IOException {
        return ProjectFiles.create(
                root,
                Map.ofEntries(
                        Map.entry("docs/operate/recovery.md", "# Recovery\n## Old copies"),
                        Map.entry("docs/ARCHITECTURE.md", "## 1. Modules"),
                        Map.entry("docs/internals/consul/cli.md", "## 2. Flags"),
                        Map.entry(file, text)));
    }

    private static List<String> badCitations(ProjectFiles project) {
        List<String> pages = project.markdown();
        List<String> bad = new ArrayList<>();
        for (String file : project.all()) {
            String source = UNCHECKED.matcher(file).find() ? "" : project.read(file);
            if (!source.contains(".md") && !source.contains("guide") && !source.contains("manual")) {
                continue;
            }
            // A comment may wrap between a page's name and its section number.
            String text = LINE_BREAK.matcher(source).replaceAll(" ");
            UNVERIFIABLE.matcher(text).results().forEach(match -> bad.add(file + ": " + match.group()));
            Matcher citation = CITATION.matcher(text);
            while (citation.find()) {
                String path = citation.group("path");
                String anchor = Objects.toString(citation.group("anchor"), "");
                String number = citation.group("number");
                boolean resolves = pages.stream()
                        .filter(page -> refersTo(file, path, page) && project.has(page, anchor))
                        .anyMatch(page -> number == null || hasNumber(project.read(page), number));
                if (!resolves) {
                    bad.add(file + ": " + citation.group());
                }
            }
        }
        return bad;
    }

    /** Returns whether {@code path}, as written in {@code file}, can mean {@code page}. */
    private static boolean refersTo(String file, String path, String page) {
        if (path.contains("docs/")) {
            return path.substring(path.indexOf("docs/")).equals(page);
        }
        boolean needsPath = ProjectFiles.isManual(page) && !page.equals("docs/ARCHITECTURE.md");
        boolean isForTests = page.contains("/src/test/") && !file.contains("/src/test/");
        // A name is capitalized at the start of a sentence.
        return !needsPath && !isForTests && lowerCaseName(path).equals(lowerCaseName(page));
    }

    private static String lowerCaseName(String path) {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }

    private static boolean hasNumber(String page, String number) {
        return Pattern.compile("(?m)^(?:#+ |\\|\\s*)?" + Pattern.quote(number) + "(?:[. ]|\\s*\\|)")
                .matcher(page)
                .find();
    }
}
