package dev.praetor.interop.golden;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces Consul's advice and descriptions in a transcript with Praetor's, from {@code golden-reworded.txt}. */
final class Rewording {

    private static final Pattern RULE = Pattern.compile("(?m)^- (.+)\\n\\+ (.+)$");

    /** Matches omitted words, within one JSON string. */
    private static final String GAP = "[^\"]*?";

    private Rewording() {}

    static String applyAll(String transcript) throws IOException {
        String result = transcript;
        Matcher rule = RULE.matcher(rules());
        while (rule.find()) {
            String recorded = Arrays.stream(rule.group(1).split(" … ", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(GAP));
            result = result.replaceAll(recorded, Matcher.quoteReplacement(rule.group(2)));
        }
        return result;
    }

    private static String rules() throws IOException {
        try (InputStream in = Objects.requireNonNull(Rewording.class.getResourceAsStream("/golden-reworded.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
