package dev.praetor.server.auth.method;

import dev.praetor.base.Digests;
import dev.praetor.base.text.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A verified identity.
 *
 * @param subject identifies the person or workload within its auth method. It has no part that the caller can choose
 * @param email the email address, if the issuer has verified it; otherwise empty
 * @param selectable the fields available to selectors, by top-level name ({@link SelectorNames}): strings, lists and
 *     maps
 * @param projected the values for {@code ${name}} in bind names, by full name
 */
public record Identity(
        String subject, String email, Map<String, @Nullable Object> selectable, Map<String, String> projected) {

    /** The limit of OpenID Connect. The subject is part of every log entry that its tokens write. */
    private static final int MAX_SUBJECT = 255;

    /** Shortens a long subject, and appends its hash to keep it unique. */
    public Identity {
        if (subject.length() > MAX_SUBJECT) {
            byte[] hash = Digests.sha256().digest(subject.getBytes(StandardCharsets.UTF_8));
            subject = Excerpt.of(subject, MAX_SUBJECT) + HexFormat.of().formatHex(hash);
        }
    }
}
