package dev.praetor.base.hcl;

import dev.praetor.base.text.RepeatedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the assignments that replace an earlier one. Repeated blocks and lists are appended, so they lose nothing. Used
 * by one thread.
 */
final class RepeatedKeys {

    private final List<RepeatedKey> found;
    private final List<String> path = new ArrayList<>();

    private RepeatedKeys(List<RepeatedKey> found) {
        this.found = found;
    }

    /** Adds repeated keys to {@code found}, up to {@link RepeatedKey#MAX_REPORTED}. */
    static void find(List<Node.Item> items, List<RepeatedKey> found) {
        new RepeatedKeys(found).inObject(items);
    }

    private void inObject(List<Node.Item> items) {
        Map<String, String> assigned = new HashMap<>();
        for (Node.Item item : items) {
            int depth = path.size();
            item.keys().forEach(key -> path.add(LiteralValue.text(key)));
            if (item.keys().size() == 1 && item.value() instanceof Node.Literal(Token token)) {
                String value = LiteralValue.text(token);
                String before = assigned.put(path.getLast(), value);
                if (before != null && found.size() < RepeatedKey.MAX_REPORTED) {
                    found.add(new RepeatedKey(
                            path, item.keys().getFirst().position().line(), before.equals(value)));
                }
            }
            inValue(item.value());
            path.subList(depth, path.size()).clear();
        }
    }

    private void inValue(Node node) {
        if (node instanceof Node.Braces braces) {
            inObject(braces.items());
        } else if (node instanceof Node.ListNode list) {
            list.elements().forEach(this::inValue);
        }
    }
}
