package dev.praetor.base.hcl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Converts nested JSON objects to blocks. An object that contains only objects becomes labeled blocks, and a list of
 * objects becomes repeated blocks. Outer objects come first. Pure.
 */
enum Flattening {
    /** HCL's behavior. */
    WITH_LABELS,
    /** Flattens only lists. */
    LISTS_ONLY;

    List<Node.Item> of(List<Node.Item> items) {
        List<Node.Item> flat = new ArrayList<>();
        Deque<Node.Item> pending = new ArrayDeque<>(items);
        while (!pending.isEmpty()) {
            Node.Item item = pending.removeFirst();
            List<Node.Item> parts = expand(item);
            if (parts.isEmpty()) {
                flat.add(new Node.Item(item.keys(), flattenChildren(item.value())));
            } else {
                parts.reversed().forEach(pending::addFirst);
            }
        }
        return flat;
    }

    /** Returns the items that an item expands to, or none if it does not expand. */
    private List<Node.Item> expand(Node.Item item) {
        List<Node.Item> parts = new ArrayList<>();
        if (this == WITH_LABELS && item.value() instanceof Node.Braces braces) {
            for (Node.Item inner : braces.items()) {
                if (!(inner.value() instanceof Node.Braces)) {
                    return List.of();
                }
                List<Token> keys = new ArrayList<>(item.keys());
                keys.addAll(inner.keys());
                parts.add(new Node.Item(keys, inner.value()));
            }
        } else if (item.value() instanceof Node.ListNode list) {
            for (Node element : list.elements()) {
                if (!(element instanceof Node.Braces)) {
                    return List.of();
                }
                parts.add(new Node.Item(item.keys(), element));
            }
        }
        return List.copyOf(parts);
    }

    private Node flattenChildren(Node node) {
        return switch (node) {
            case Node.Braces braces -> new Node.Braces(braces.position(), of(braces.items()));
            case Node.ListNode list ->
                new Node.ListNode(
                        list.position(),
                        list.elements().stream().map(this::flattenChildren).toList());
            default -> node;
        };
    }
}
