package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kinds of ACL object that commands can select by ID prefix. */
public enum AclKind {
    POLICY("policy", "/v1/acl/policies", "ID"),
    ROLE("role", "/v1/acl/roles", "ID"),
    TOKEN("token", "/v1/acl/tokens", "AccessorID"),
    BINDING_RULE("rule", "/v1/acl/binding-rules", "ID");

    private static final int ID_LENGTH = 36;

    private final String noun;
    private final String listPath;
    private final String idField;

    AclKind(String noun, String listPath, String idField) {
        this.noun = noun;
        this.listPath = listPath;
        this.idField = idField;
    }

    /** The name of this kind in error messages. */
    public String noun() {
        return noun;
    }

    /** All objects of this kind. */
    public List<Map<String, @Nullable Object>> listAll(AclAgent agent, String failure) throws AclFailure {
        return agent.list(new Target(listPath), failure);
    }

    /**
     * Expands an ID prefix to the full ID.
     *
     * @param prefix the prefix; returned unchanged if it has the length of a full ID
     * @param failure the error message prefix, used if there is not exactly one match
     */
    public String resolveId(AclAgent agent, String prefix, String failure) throws AclFailure {
        if (prefix.length() == ID_LENGTH) {
            return prefix;
        }
        List<String> found = listAll(agent, failure).stream()
                .map(each -> Fields.text(each, idField))
                .filter(id -> id.startsWith(prefix))
                .toList();
        if (found.size() > 1) {
            throw new AclFailure(failure + ": Partial " + noun + " ID is not unique");
        }
        if (found.isEmpty()) {
            throw new AclFailure(failure
                    + (this == BINDING_RULE
                            ? ": no such rule ID with prefix: " + prefix + ": ACL not found"
                            : ": No such " + noun + " ID with prefix: " + prefix));
        }
        return found.getFirst();
    }
}
