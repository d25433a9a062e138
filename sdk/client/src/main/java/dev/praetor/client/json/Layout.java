package dev.praetor.client.json;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a parser found the members of a document's objects and lists. Not thread-safe. */
final class Layout {

    /**
     * A field or list element, with its offsets in the document.
     *
     * @param name empty for a list element
     * @param start the offset of the name or YAML dash, or else of the value
     * @param end in a YAML block, the end of the last line, so that a comment stays with its value
     * @param indent the column in a YAML block, or -1 between brackets
     */
    record Member(String name, @Nullable Object tree, int start, int valueStart, int valueEnd, int end, int indent) {

        static Member inBrackets(String name, @Nullable Object tree, int start, int valueStart, int end) {
            return new Member(name, tree, start, valueStart, end, end, -1);
        }
    }

    private final IdentityHashMap<Object, List<Member>> members = new IdentityHashMap<>();

    void add(Object container, Member member) {
        members.computeIfAbsent(container, first -> new ArrayList<>()).add(member);
    }

    /** Returns the members of a parsed object or list, in document order. */
    List<Member> of(@Nullable Object container) {
        return members.getOrDefault(container, List.of());
    }
}
