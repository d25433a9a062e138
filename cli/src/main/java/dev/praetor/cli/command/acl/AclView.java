package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.JsonLayout;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats one kind of ACL object, on its own or in a list. Implementations are stateless. */
public interface AclView {

    /** The fields to print with {@code -format=json}. */
    JsonLayout jsonLayout();

    /** The JSON fields of a list element. */
    default JsonLayout listJsonLayout() {
        return jsonLayout();
    }

    /** Appends the object in the pretty format. {@code meta} adds its hash and indexes. */
    void appendPretty(StringBuilder out, Map<String, @Nullable Object> object, boolean meta);

    /** Appends a list element in the pretty format. */
    void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> object, boolean meta);
}
