package dev.praetor.interop.architecture;

import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The links and anchors of a Markdown page, without those in code and comments.
 *
 * @param anchors the anchors that GitHub generates for the {@code #} headings
 * @param targets the destinations of links, images and link definitions, as written
 * @param undefinedLabels the labels of reference links, {@code [text][label]}, that have no definition
 */
record MarkdownPage(Set<String> anchors, List<String> targets, List<String> undefinedLabels) {

    /** A fence may be indented, or follow the marker of a quotation or list item. */
    private static final Pattern FENCE = Pattern.compile("[\\s>]*(?:(?:[-*+]|\\d+\\.) +)?(`{3,}(?!.*`)|~{3,})(.*)");

    /** A code span may wrap, but ends with its paragraph. */
    private static final Pattern CODE_SPAN =
            Pattern.compile("(?<![`\\\\])(`++)((?:[^`\\n]++|\\n(?!\\s*\\n)|`++)+?)(?<!`)\\1(?!`)");

    private static final Pattern COMMENT = Pattern.compile("(?ms)^ *<!--.*?-->");
    private static final Pattern HEADING = Pattern.compile("(?m)^ {0,3}#{1,6} +(.*?)(?: +#+)? *$");
    private static final Pattern INLINE_LINK = Pattern.compile("(?<!\\\\)]\\(\\s*<?((?<=<)[^>]*|[^\\s)]*)[^)]*\\)");
    private static final Pattern DEFINITION = Pattern.compile("(?m)^ *\\[(?!\\^)([^]\\n]+)]:\\s+<?([^\\s>]+)");
    private static final Pattern HTML_LINK = Pattern.compile("<(?:a|img)\\s[^>]*?\\b(?:href|src)=\"([^\"]*)\"");

    /** Does not match the subscripts of {@code rows[0][1]}. */
    private static final Pattern REFERENCE = Pattern.compile("(?<![\\w\\]\\\\])\\[([^]\\[]+)]\\[([^]\\[]*)]");

    static MarkdownPage parse(String text) {
        String prose = COMMENT.matcher(withoutFencedCode(text)).replaceAll("");
        String plain = CODE_SPAN.matcher(prose).replaceAll("code");
        List<String> targets = Stream.of(
                        group(INLINE_LINK, 1, plain), group(DEFINITION, 2, plain), group(HTML_LINK, 1, plain))
                .flatMap(found -> found)
                .toList();
        Set<String> defined =
                group(DEFINITION, 1, plain).map(MarkdownPage::lowerCase).collect(toSet());
        List<String> undefined = REFERENCE
                .matcher(plain)
                .results()
                .map(link -> link.group(2).isEmpty() ? link.group(1) : link.group(2))
                .filter(label -> !defined.contains(lowerCase(label)))
                .toList();
        return new MarkdownPage(anchorsOf(prose), targets, undefined);
    }

    private static String withoutFencedCode(String text) {
        StringBuilder prose = new StringBuilder();
        String opening = "";
        for (String line : text.lines().toList()) {
            Matcher fence = FENCE.matcher(line);
            if (opening.isEmpty()) {
                opening = fence.matches() ? fence.group(1) : "";
                prose.append(opening.isEmpty() ? line : "").append('\n');
            } else if (fence.matches()
                    && fence.group(1).startsWith(opening)
                    && fence.group(2).isBlank()) {
                opening = "";
            }
        }
        return prose.toString();
    }

    /** GitHub appends {@code -1}, {@code -2} and so on to a repeated heading. */
    private static Set<String> anchorsOf(String prose) {
        Set<String> anchors = new HashSet<>();
        for (String heading : group(HEADING, 1, prose).toList()) {
            String slug = lowerCase(INLINE_LINK.matcher(heading).replaceAll(""))
                    .replaceAll("[^\\p{L}\\p{M}\\p{Nd}_ -]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        }
        return anchors;
    }

    private static Stream<String> group(Pattern pattern, int group, String text) {
        return pattern.matcher(text).results().map(match -> match.group(group));
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
