package dev.praetor.base.metrics;

import java.util.Arrays;
import java.util.List;

/**
 * The identity of a metric. Names and labels may come from users, so each string is truncated to {@value #MAX_LENGTH}
 * characters and at most {@value #MAX_LABELS} labels are kept.
 *
 * @param name without the prefix and host
 */
record Id(Kind kind, String name, List<Label> labels) {

    /** Longer than any name of a service, tag or event that DNS or a dashboard could show. */
    static final int MAX_LENGTH = 256;

    static final int MAX_LABELS = 16;

    Id {
        labels = List.copyOf(labels);
    }

    static Id of(Kind kind, String name, Label... labels) {
        Label[] limited = labels.length > MAX_LABELS ? Arrays.copyOf(labels, MAX_LABELS) : labels;
        for (int i = 0; i < limited.length; i++) {
            if (limited[i].value().length() > MAX_LENGTH) {
                limited = limited.clone();
                limited[i] = new Label(limited[i].name(), truncate(limited[i].value()));
            }
        }
        return new Id(kind, truncate(name), List.of(limited));
    }

    static String truncate(String text) {
        if (text.length() <= MAX_LENGTH) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(MAX_LENGTH - 1)) ? MAX_LENGTH - 1 : MAX_LENGTH);
    }
}
