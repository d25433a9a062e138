package dev.praetor.cli.command.troubleshoot;

import dev.praetor.cli.format.Fields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON object from Envoy's admin API. Missing fields read as empty, because Envoy omits default values. */
record Node(Map<String, @Nullable Object> fields) {

    Node child(String name) {
        return new Node(Fields.object(fields.get(name)));
    }

    List<Node> children(String name) {
        return Fields.objects(fields.get(name)).stream().map(Node::new).toList();
    }

    String text(String name) {
        return Fields.text(fields, name);
    }

    boolean isTrue(String name) {
        return Fields.flag(fields, name);
    }
}
