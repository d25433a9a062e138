package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.intention.IntentionHTTPHeaderPermission;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the HTTP criteria of an intention's permission. */
final class RequestMatchers {
    private RequestMatchers() {}

    /** @param denies whether the permission denies the requests that it matches */
    static Message of(@Nullable IntentionHTTPPermission http, boolean denies) {
        if (http == null) {
            return Logic.ALWAYS;
        }
        List<Message> criteria = new ArrayList<>();
        path(http, denies).ifPresent(criteria::add);
        for (IntentionHTTPHeaderPermission header : Lists.orEmpty(http.header())) {
            criteria.add(header(header, denies));
        }
        List<String> methods = Lists.orEmpty(http.methods());
        if (!methods.isEmpty()) {
            criteria.add(Message.of("header.name", ":method")
                    .with("header.string_match.safe_regex.regex", String.join("|", methods)));
        }
        return Logic.PERMISSIONS.allOf(criteria);
    }

    /**
     * A deny matches every spelling of its path, and an allow only the one that it names. A path that hides a
     * {@code ..} segment may lead anywhere, so it matches every deny, and no allow that is limited to some paths.
     */
    private static Optional<Message> path(IntentionHTTPPermission http, boolean denies) {
        Message literal;
        String spellings;
        if (!http.pathExact().isEmpty()) {
            literal = Message.of("url_path.path.exact", http.pathExact());
            spellings = denies ? PathSpellings.ofExact(http.pathExact()) : "";
        } else if (!http.pathPrefix().isEmpty()) {
            literal = Message.of("url_path.path.prefix", http.pathPrefix());
            spellings = denies ? PathSpellings.ofPrefix(http.pathPrefix()) : "";
        } else if (!http.pathRegex().isEmpty()) {
            literal = pathRegex(http.pathRegex());
            spellings = denies ? PathSpellings.ofRegex(http.pathRegex()) : "";
        } else {
            return Optional.empty();
        }
        if (http.pathPrefix().equals("/") || (!denies && !http.pathExact().isEmpty())) {
            return Optional.of(literal);
        }
        return Optional.of(
                denies
                        ? pathRegex(PathSpellings.TRAVERSAL + "|" + spellings)
                        : Logic.PERMISSIONS.except(literal, List.of(pathRegex(PathSpellings.TRAVERSAL))));
    }

    private static Message pathRegex(String regex) {
        return Message.of("url_path.path.safe_regex.regex", regex);
    }

    /**
     * In Envoy, an inverted pattern does not match a missing header, so a caller could avoid a deny by omitting it. An
     * allow keeps that behavior, because it would otherwise admit requests that Consul denies.
     */
    private static Message header(IntentionHTTPHeaderPermission header, boolean denies) {
        Message matcher = value(header).with("name", header.name()).with("invert_match", header.invert());
        if (!denies || !header.invert() || matcher.get("string_match") == null) {
            return Message.of("header", matcher);
        }
        Message missing = matcher.with("string_match", null).with("present_match", true);
        return Logic.PERMISSIONS.anyOf(List.of(Message.of("header", matcher), Message.of("header", missing)));
    }

    /** Validation allows exactly one criterion, so a header without a pattern is tested for presence. */
    private static Message value(IntentionHTTPHeaderPermission header) {
        if (!header.regex().isEmpty()) {
            return Message.of("string_match.safe_regex.regex", header.regex());
        }
        return Stream.of(
                        Map.entry("exact", header.exact()),
                        Map.entry("prefix", header.prefix()),
                        Map.entry("suffix", header.suffix()),
                        Map.entry("contains", header.contains()))
                .filter(pattern -> !pattern.getValue().isEmpty())
                .findFirst()
                .map(pattern -> Message.of("string_match." + pattern.getKey(), pattern.getValue())
                        .with("string_match.ignore_case", header.ignoreCase()))
                .orElseGet(() -> Message.of("present_match", true));
    }
}
