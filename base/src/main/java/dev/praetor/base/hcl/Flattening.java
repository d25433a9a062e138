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
        Deque<Node.Item> waiting = new ArrayDeque<>(items);
        while (!waiting.isEmpty()) {
            Node.Item item = waiting.removeFirst();
            List<Node.Item> parts = parts(item);
            if (parts.isEmpty()) {
                flat.add(new Node.Item(item.keys(), inside(item.value())));
            } else {
                parts.reversed().forEach(waiting::addFirst);
            }
        }
        return flat;
    }

    /** Returns the items that an item expands to, or none if it does not expand. */
    private List<Node.Item> parts(Node.Item item) {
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
        } else if (item.value() instanceof Node.Listed list) {
            for (Node element : list.elements()) {
                if (!(element instanceof Node.Braces)) {
                    return List.of();
                }
                parts.add(new Node.Item(item.keys(), element));
            }
        }
        return parts;
    }

    private Node inside(Node node) {
        return switch (node) {
            case Node.Braces braces -> new Node.Braces(braces.position(), of(braces.items()));
            case Node.Listed list ->
                new Node.Listed(
                        list.position(),
                        list.elements().stream().map(this::inside).toList());
            default -> node;
        };
    }
}
