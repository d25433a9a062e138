package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the parts of a policy that are accepted but have no effect. The messages are short and ASCII, so that they
 * fit in headers and logs. Not thread-safe.
 */
final class RuleWarnings {

    private static final int MAX_WARNINGS = 10;
    private static final int MAX_NAME_LENGTH = 64;

    private final List<String> messages = new ArrayList<>(0);
    private int omitted;
    private String restriction = "";

    /** Each method takes whether the ignored part would restrict access. */
    void unknownRule(String key, boolean restricts) {
        add("unknown rule " + quoted(key) + " is ignored", restricts);
    }

    void unknownField(BlockKind kind, String name, String field, boolean restricts) {
        add("unknown field " + quoted(field) + " in " + kind.key() + " " + quoted(name) + " is ignored", restricts);
    }

    void missingName(BlockKind kind, String effectiveName, boolean restricts) {
        add(
                "a " + kind.key() + " rule has no name and applies only to " + quoted(effectiveName) + "; write "
                        + kind.key() + " \"NAME\" { ... }",
                restricts);
    }

    void ignoredLevel(Resource resource, String written, Level level, boolean restricts) {
        add(resource.text() + " = " + quoted(written) + " is ignored; write " + quoted(level.text()), restricts);
    }

    void overriddenDeny(String path) {
        add("a deny in " + quoted(path) + " is ignored, because the field is set again", true);
    }

    /** Returns the first warning about a part that would restrict access, or an empty string. */
    String restriction() {
        return restriction;
    }

    List<String> messages() {
        List<String> all = new ArrayList<>(messages);
        if (omitted > 0) {
            all.add(omitted + " more warnings are not shown");
        }
        return List.copyOf(all);
    }

    private void add(String message, boolean restricts) {
        if (restricts && restriction.isEmpty()) {
            restriction = message;
        }
        if (messages.size() < MAX_WARNINGS) {
            messages.add(message);
        } else {
            omitted++;
        }
    }

    private static String quoted(String name) {
        String shortened = name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) + "..." : name;
        return GoQuote.quoteAscii(shortened);
    }
}
