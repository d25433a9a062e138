package dev.praetor.base.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Finds the errors that a YAML parser leaves to the loader: repeated keys, bad aliases and excessive size. Aliases are
 * counted instead of expanded, so a small value that would exhaust an application's heap costs nothing here. Used by
 * one thread, for one value.
 */
final class YamlStructure {

    /** Spring accepts 50 levels. */
    static final int MAX_DEPTH = 200;

    /** The number of nodes that all aliases of a value may stand for. */
    static final int MAX_ALIASED_NODES = 1_000_000;

    /** A {@code %TAG} directive can add a long prefix to every tag, and each node gets its own copy. */
    static final int MAX_TAG_LENGTH = 200;

    private static final String MERGE = "plain <<";

    /** Unquoted text that may be a number, boolean, null or merge key, and then differs from the same text in quotes. */
    private static final Pattern TYPED = Pattern.compile("(?is)[-+.0-9].*|true|false|yes|no|on|off|null|~|<<|");

    private final Deque<Node> open = new ArrayDeque<>();
    private Map<String, Node> anchors = new HashMap<>();
    private long aliasedNodes;

    private static final class Node {

        /** For a scalar, what makes it equal to another key. */
        @Nullable
        String identity;

        /** For a mapping that is still open, the line of each key. */
        @Nullable
        Map<String, Integer> keyLines;

        boolean complete;
        boolean expectsValue;

        /** The number of nodes, with aliases expanded. */
        long size = 1;
    }

    /** Returns the reason why the event is an error, or {@code null}. */
    @Nullable
    String accept(Event event) {
        if (tag(event).length() > MAX_TAG_LENGTH) {
            return "this tag is longer than " + MAX_TAG_LENGTH + " characters";
        }
        return switch (event) {
            case DocumentStartEvent start -> {
                anchors = new HashMap<>();
                yield null;
            }
            case ScalarEvent scalar -> {
                Node node = define(scalar);
                node.identity = identity(scalar);
                yield add(node, event);
            }
            case AliasEvent alias -> alias(alias);
            case CollectionStartEvent start -> {
                Node node = define(start);
                node.keyLines = start instanceof MappingStartEvent ? new HashMap<>() : null;
                open.push(node);
                yield open.size() > MAX_DEPTH ? "nested more than " + MAX_DEPTH + " levels deep" : null;
            }
            case CollectionEndEvent end -> add(open.pop(), event);
            default -> null;
        };
    }

    private static String tag(Event event) {
        return switch (event) {
            case ScalarEvent scalar -> scalar.getTag().orElse("");
            case CollectionStartEvent start -> start.getTag().orElse("");
            default -> "";
        };
    }

    private static String identity(ScalarEvent scalar) {
        String value = scalar.getValue();
        boolean typed = scalar.isPlain() && TYPED.matcher(value).matches();
        return scalar.getTag().orElse(typed ? "plain" : "string") + " " + value;
    }

    private Node define(NodeEvent event) {
        Node node = new Node();
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), node));
        return node;
    }

    private @Nullable String alias(AliasEvent alias) {
        Node target = anchors.get(alias.getAlias().getValue());
        if (target == null) {
            return "this alias has no anchor; quote a value that starts with '*'";
        }
        if (!target.complete) {
            return "this alias is inside its own anchor";
        }
        aliasedNodes += target.size;
        return aliasedNodes > MAX_ALIASED_NODES
                ? "the aliases expand to more than " + MAX_ALIASED_NODES + " nodes"
                : add(target, alias);
    }

    /** Adds a finished node to the collection that contains it. */
    private @Nullable String add(Node node, Event event) {
        node.complete = true;
        node.keyLines = null;
        Node parent = open.peek();
        if (parent == null) {
            return null;
        }
        parent.size += node.size;
        if (parent.keyLines == null) {
            return null;
        }
        boolean isKey = !parent.expectsValue;
        parent.expectsValue = isKey;
        if (!isKey || node.identity == null || node.identity.equals(MERGE)) {
            return null;
        }
        int line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
        Integer first = parent.keyLines.putIfAbsent(node.identity, line);
        return first == null ? null : "this key is already set on line " + first;
    }
}
