package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.JsonLayout;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats one kind of ACL object, on its own or in a list. Implementations are stateless. */
public interface AclView {

    /** The fields to print with {@code -format=json}. */
    JsonLayout form();

    /** The JSON fields of a list element. */
    default JsonLayout formInList() {
        return form();
    }

    /** Appends the object in the pretty format. {@code meta} adds its hash and indexes. */
    void text(StringBuilder out, Map<String, @Nullable Object> object, boolean meta);

    /** Appends a list element in the pretty format. */
    void textInList(StringBuilder out, Map<String, @Nullable Object> object, boolean meta);
}
