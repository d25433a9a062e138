package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code -id} and {@code -name} flags that select a policy. The ID takes precedence. */
final class PolicySelector {

    static final String PATH = "/v1/acl/policy/";

    private final Setting<String> id;
    private final Setting<String> name;

    /**
     * Declares the flags in {@code flags}.
     *
     * @param verb the command's action, for the help text
     */
    PolicySelector(FlagSet flags, String verb, String nameUsage) {
        id = flags.string("id", "", "ID of the policy to " + verb + ". A unique prefix is accepted.");
        name = flags.string("name", "", nameUsage);
    }

    void requireOne() throws AclFailure {
        if (id.get().isEmpty() && name.get().isEmpty()) {
            throw new AclFailure("Must specify either the -id or -name parameters");
        }
    }

    boolean isByName() {
        return id.get().isEmpty();
    }

    Setting<String> name() {
        return name;
    }

    /** Resolves the flags to a full policy ID. */
    String id(AclAgent agent) throws AclFailure {
        String failure = "Error determining policy ID";
        if (!isByName()) {
            return AclKind.POLICY.resolveId(agent, id.get(), failure);
        }
        return Fields.text(byName(agent, failure, failure + ": No such policy with name: "), "ID");
    }

    /** Looks up the policy by {@code -name}, which is appended to the message {@code notFound}. */
    Map<String, @Nullable Object> byName(AclAgent agent, String failure, String notFound) throws AclFailure {
        return agent.require(
                new Target(PATH + "name/", name.get()),
                failure + ": Failed to find policy with name " + name.get(),
                notFound + name.get());
    }
}
