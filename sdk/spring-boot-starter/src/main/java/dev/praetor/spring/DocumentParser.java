package dev.praetor.spring;

import dev.praetor.spring.Import.Format;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/** Parses the text of a key with Spring's own loaders. */
final class DocumentParser {

    private static final Pattern POSITION = Pattern.compile("line \\d+, column \\d+");
    private static final Pattern NOT_ASCII = Pattern.compile("\\\\\\\\|\\\\?(\\P{ASCII})");

    /** Spring gives this name to a YAML document that is a list or plain text. */
    private static final Pattern NOT_A_MAPPING = Pattern.compile("document(\\[.*)?");

    private DocumentParser() {}

    /**
     * Returns the documents in the order of the text.
     *
     * @throws InvalidConfigException if the text is invalid
     */
    static List<MapPropertySource> parse(String key, Format format, String text) {
        if (text.indexOf('\uFFFD') >= 0 || text.indexOf('\0') >= 0) {
            throw new InvalidConfigException(key + " is not UTF-8 text. Convert the file and store it again.");
        }
        List<MapPropertySource> documents = load(key, format, withoutByteOrderMark(text)).stream()
                .map(MapPropertySource.class::cast)
                .toList();
        if (!text.contains("document")
                && documents.stream()
                        .flatMap(document -> document.getSource().keySet().stream())
                        .anyMatch(NOT_A_MAPPING.asMatchPredicate())) {
            throw new InvalidConfigException(key + " is not a mapping. Write lines such as \"name: value\".");
        }
        return documents;
    }

    static String withoutByteOrderMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static List<PropertySource<?>> load(String key, Format format, String text) {
        try {
            return format == Format.PROPERTIES
                    ? new PropertiesPropertySourceLoader().load(key, resource(key, escaped(text)))
                    : new YamlPropertySourceLoader()
                            .load(key, resource(key, format == Format.JSON ? jsonAsYaml(text) : text));
        } catch (IOException | RuntimeException | StackOverflowError invalid) {
            // The parser's message quotes the document. The overflow comes from an alias that contains itself.
            String position = POSITION.matcher(String.valueOf(invalid.getMessage()))
                    .results()
                    .reduce((first, last) -> last)
                    .map(found -> " at " + found.group())
                    .orElse("");
            throw new InvalidConfigException(
                    key + " cannot be parsed" + position + ". Check it for syntax errors and duplicate names.");
        }
    }

    private static ByteArrayResource resource(String key, String text) {
        return new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8), key);
    }

    /** Before Spring Boot 4.1, the loader of properties reads only ISO 8859-1. */
    private static String escaped(String properties) {
        return NOT_ASCII.matcher(properties).replaceAll(found -> {
            String character = found.group(1);
            if (character == null) {
                return "$0";
            }
            StringBuilder escape = new StringBuilder();
            character.chars().forEach(unit -> escape.append("\\u%04x".formatted(unit)));
            return Matcher.quoteReplacement(escape.toString());
        });
    }

    /** The YAML parser reads all JSON, except for indentation with tabs and an escaped slash. */
    private static String jsonAsYaml(String json) {
        return json.replace('\t', ' ').replaceAll("(\\\\\\\\)|\\\\(/)", "$1$2");
    }
}
