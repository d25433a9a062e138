package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code -id} flag of the binding rule commands. */
final class BindingRuleId {

    private final Setting<String> id;

    /**
     * Declares the flag in {@code flags}.
     *
     * @param verb the command's action, for the help text
     */
    BindingRuleId(FlagSet flags, String verb) {
        id = flags.string("id", "", "ID of the binding rule to " + verb + ". A unique prefix is accepted.");
    }

    /** Throws if the flag is missing. */
    void require(String failure) throws AclFailure {
        if (id.get().isEmpty()) {
            throw new AclFailure(failure);
        }
    }

    /** Expands the flag's value to a full ID. */
    String resolve(AclAgent agent) throws AclFailure {
        return AclKind.BINDING_RULE.resolveId(agent, id.get(), "Error determining binding rule ID");
    }

    static Target target(String id) {
        return new Target("/v1/acl/binding-rule/", id);
    }

    /** Reads a rule that must exist. */
    static Map<String, @Nullable Object> read(AclAgent agent, String id, String failure) throws AclFailure {
        return agent.require(target(id), failure, "Binding rule not found with ID \"" + id + "\"");
    }
}
