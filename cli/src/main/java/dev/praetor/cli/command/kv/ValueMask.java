package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes stored values from an instance's reason, which may be an exception's message. It does not guess which values
 * are secret: every word that occurs in one is masked, unless it is the name of a key or setting, or part of
 * one of the {@link FixedReasons}. Pure; not thread-safe.
 */
final class ValueMask {

    private static final String MASK = "***";

    private static final Pattern ANY_WORD = Pattern.compile("[^\\s\"'`]++");

    /** Shorter words occur in almost any file. */
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`]{4,}+");

    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{N}]{4,}+");

    /** A setting's name in JSON, YAML or an assignment. Neither {@code user:password} nor padded base64 has one. */
    private static final Pattern SETTING =
            Pattern.compile("(?m)\"([\\w.-]++)\" *+:|^[ \\t-]*+([\\w.-]++) *+(?::(?!\\S)|=[^=\\r\\n])");

    /** A word too short for {@link #WORD}. It counts only as the whole value of a key or setting. */
    private static final Pattern SHORT =
            Pattern.compile("(?m)(?:^|[:=>])[ \\t\"']*+([^\\s\"',;<{}]{2,3}+)[ \\t\"']*+(?=$|[,;<}])");

    /** The end of a mirror's reason for a failed command. */
    private static final Pattern LOCATION = Pattern.compile(" at (.+?)(?::[0-9]+)?");

    private final Set<String> keys = new HashSet<>();
    private final Set<String> shortValues = new HashSet<>();
    private final List<String> values = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, Boolean> known = new HashMap<>();

    void add(String key, Bytes value) {
        String text = value.utf8();
        values.add(text);
        SHORT.matcher(text).results().forEach(found -> shortValues.add(found.group(1)));
        known.clear();
        keys.add(key);
        addName(key);
        SETTING.matcher(text).results().forEach(name -> addName(name.group(name.start(1) < 0 ? 2 : 1)));
    }

    private void addName(String name) {
        names.add(name);
        PART.matcher(name).results().forEach(part -> names.add(part.group()));
    }

    /** @param prefix the one that the instance follows */
    String apply(String reason, String prefix) {
        return betweenPhrases(reason, text -> isLocation(text, prefix) ? text : maskWords(text));
    }

    /** Masks all but the fixed phrases, for an instance whose values are unknown. */
    static String maskAll(String reason) {
        return betweenPhrases(reason, text -> text.isBlank() ? text : (text.startsWith(" ") ? " " : "") + MASK);
    }

    private static String betweenPhrases(String reason, UnaryOperator<String> mask) {
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (Matcher phrase = FixedReasons.PHRASE.matcher(reason); phrase.find(); end = phrase.end()) {
            masked.append(mask.apply(reason.substring(end, phrase.start()))).append(phrase.group());
        }
        return masked.append(mask.apply(reason.substring(end))).toString();
    }

    private boolean isLocation(String text, String prefix) {
        Matcher location = LOCATION.matcher(text);
        return location.matches() && keys.contains(prefix + location.group(1));
    }

    private String maskWords(String text) {
        return ANY_WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(maskWord(word.group())));
    }

    private String maskWord(String word) {
        // What remains without the punctuation of the sentence, or the name in "name=value".
        String core = word.replaceAll("^[(\\[<]+|[)\\]>.,:;]+$", "");
        for (String candidate : List.of(core, core.substring(core.indexOf('=') + 1))) {
            if (WORD.matcher(candidate).matches() ? isValue(candidate) : shortValues.contains(candidate)) {
                return word.replace(candidate, MASK);
            }
        }
        return PART.matcher(word).replaceAll(part -> {
            // In a quoted file, the letter of an escaped line break or tab runs into the next word.
            boolean escaped = word.startsWith("\\", part.start() - 1);
            return isValue(part.group()) || (escaped && isValue(part.group().substring(1))) ? MASK : part.group();
        });
    }

    private boolean isValue(String word) {
        return known.computeIfAbsent(
                word, _ -> !names.contains(word) && values.stream().anyMatch(value -> value.contains(word)));
    }
}
