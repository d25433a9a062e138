package dev.praetor.client.json;

import dev.praetor.client.json.Layout.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies an update to the text of a JSON or YAML document. Everything that the update does not change is copied,
 * including unknown fields, the spelling of names and numbers, whitespace and comments. Not thread-safe.
 */
public final class DocumentEditor {

    /**
     * The new text of a member.
     *
     * @param origin its index among the stored members, or {@link ElementMatcher#NONE}
     */
    private record Part(int origin, String text) {}

    private final String text;
    private final boolean yaml;
    private final String lineBreak;
    private final Layout layout = new Layout();

    private DocumentEditor(String text) {
        this.text = text;
        yaml = !Composite.isJson(text.strip());
        lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    }

    /**
     * Returns a document with an update to its root object or list.
     *
     * @throws JsonException if the document is invalid, or if it is unclear which list element owns an unknown field
     */
    public static String edit(String stored, Update update) {
        if (stored.startsWith(Composite.BYTE_ORDER_MARK)) {
            return Composite.BYTE_ORDER_MARK + editWithoutMark(stored.substring(1), update);
        }
        return editWithoutMark(stored, update);
    }

    private static String editWithoutMark(String stored, Update update) {
        if (update.tree() instanceof List<?> list && Composite.isCommaSeparated(stored.strip())) {
            List<String> words = list.stream().map(String::valueOf).toList();
            boolean plain = words.stream().allMatch(word -> word.matches("\\w[\\w./:@-]*"));
            return plain ? String.join(stored.contains(", ") ? ", " : ",", words) : JsonText.write(list);
        }
        return new DocumentEditor(stored).editRoot(update);
    }

    private String editRoot(Update update) {
        Member root;
        if (yaml) {
            root = YamlParser.read(text, layout);
        } else {
            Object tree = new JsonParser(text, layout).parseDocument();
            root = Member.inBrackets(
                    "",
                    tree,
                    0,
                    text.length() - text.stripLeading().length(),
                    text.stripTrailing().length());
        }
        if (root.tree() instanceof String nested && text.strip().startsWith("\"")) {
            return JsonText.write(edit(nested, update));
        }
        if (layout.of(root.tree()).isEmpty()) {
            return update.matches(root.tree()) && root.tree() != null ? text : JsonText.write(update.tree());
        }
        String value = value(root, update);
        // A document that turns into JSON cannot keep its comments.
        return yaml && isBlock(root) && Composite.isJson(value)
                ? value
                : text.substring(0, root.valueStart()) + value + text.substring(root.valueEnd());
    }

    private String value(Member stored, Update update) {
        String old = text.substring(stored.valueStart(), stored.valueEnd());
        Object tree = update.tree();
        if (stored.tree() != null && update.matches(stored.tree())) {
            return old;
        }
        if (!layout.of(stored.tree()).isEmpty()) {
            if (tree instanceof Map && stored.tree() instanceof Map<?, ?> fields) {
                return join(stored, fields(stored, fields, update), "{}");
            }
            if (tree instanceof List && stored.tree() instanceof List) {
                return join(stored, elements(stored, update.elements()), "[]");
            }
        }
        if ((tree instanceof Map || tree instanceof List)
                && stored.tree() instanceof String nested
                && (update.adapter() != null || update.partial())) {
            return JsonText.write(edit(nested, update));
        }
        return ScalarStyle.write(update, isBlock(stored) ? "" : old, yaml);
    }

    private List<Part> fields(Member object, Map<?, ?> stored, Update update) {
        Map<String, Update> changes = new HashMap<>();
        List<Part> added = new ArrayList<>();
        update.fields().forEach((name, field) -> {
            String storedName = update.storedName(stored.keySet(), name);
            boolean unset = storedName == null || stored.get(storedName) == null;
            if (unset && (field.isRemoval() || update.partial() && update.adapter() != null && field.matches(null))) {
                return;
            }
            if (storedName != null) {
                changes.put(storedName, field);
            } else {
                Object sibling =
                        update.partial() ? null : stored.values().iterator().next();
                added.add(newField(
                        update.partial() ? Names.inStyleOf(stored.keySet(), name) : name, newValue(field, sibling)));
            }
        });
        List<Member> members = layout.of(object.tree());
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            Update change = changes.get(member.name());
            if (change != null && !change.isRemoval()) {
                parts.add(new Part(i, member(member, change)));
            } else if (change == null && (update.partial() || update.adapter() != null && member.tree() == null)) {
                // The application has not seen this field, so it has not removed it.
                parts.add(new Part(i, text.substring(member.start(), member.end())));
            }
        }
        parts.addAll(added);
        return parts;
    }

    private Part newField(String name, String value) {
        String label = yaml ? ScalarStyle.yaml(name) + ": " : JsonText.write(name) + ":";
        return new Part(ElementMatcher.NONE, label + value);
    }

    private List<Part> elements(Member list, List<Update> elements) {
        if (elements.isEmpty()) {
            return List.of();
        }
        List<Member> members = layout.of(list.tree());
        ElementMatcher matches = ElementMatcher.of(
                members.stream()
                        .map(member -> elements.get(0).normalize(member.tree()))
                        .toList(),
                elements.stream().map(Update::tree).toList());
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Update element = elements.get(i);
            int origin = matches.origin(i);
            if (matches.isGuess(i) && element.omitsFieldsOf(members.get(origin).tree())) {
                throw new JsonException("cannot tell whether element " + i + " of the list \"" + list.name()
                        + "\" edits or replaces the stored element " + origin + ", which has fields that the record"
                        + " lacks. Declare an id or those fields, or remove and add the element in two updates");
            }
            parts.add(new Part(
                    origin,
                    origin == ElementMatcher.NONE
                            ? (isBlock(list) ? "- " : "")
                                    + newValue(element, members.get(0).tree())
                            : member(members.get(origin), element)));
        }
        return List.copyOf(parts);
    }

    /** A new record spells its fields like another one in the same list or map. */
    private String newValue(Update update, @Nullable Object sibling) {
        return update.partial() ? JsonText.write(update.spelledLike(sibling)) : ScalarStyle.write(update, "", yaml);
    }

    private String member(Member stored, Update update) {
        if (stored.tree() == null && update.tree() == null) {
            return text.substring(stored.start(), stored.end());
        }
        String value = value(stored, update);
        // A missing value has no space before it yet, and only a list may be in the column of its name.
        boolean unindented = isBlock(stored)
                && layout.of(stored.tree()).get(0).indent() == stored.indent()
                && !(update.tree() instanceof List<?> list && !list.isEmpty());
        String space = unindented || stored.valueStart() == stored.valueEnd() ? " " : "";
        return text.substring(stored.start(), stored.valueStart())
                + space
                + value
                + text.substring(stored.valueEnd(), stored.end());
    }

    private String join(Member container, List<Part> parts, String whenEmpty) {
        if (parts.isEmpty()) {
            return whenEmpty;
        }
        List<Member> members = layout.of(container.tree());
        boolean block = isBlock(container);
        String opening = text.substring(container.valueStart(), members.get(0).start());
        String separator = block
                ? lineBreak + " ".repeat(members.get(0).indent())
                : members.size() > 1 ? gapBefore(members, 1) : "," + opening.substring(1);
        StringBuilder out = new StringBuilder(opening);
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            String gap = part.origin() > 0 ? gapBefore(members, part.origin()) : separator;
            if (i > 0) {
                out.append(gap);
            } else if (block) {
                // Comments above the member.
                out.append(gap.stripLeading());
            }
            out.append(part.text());
        }
        return out.append(text, members.get(members.size() - 1).end(), container.valueEnd())
                .toString();
    }

    private String gapBefore(List<Member> members, int index) {
        return text.substring(members.get(index - 1).end(), members.get(index).start());
    }

    /** Whether a value is a YAML mapping or list without brackets. */
    private boolean isBlock(Member value) {
        List<Member> members = layout.of(value.tree());
        return !members.isEmpty() && members.get(0).indent() >= 0;
    }
}
