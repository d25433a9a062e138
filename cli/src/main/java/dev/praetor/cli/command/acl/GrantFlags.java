package dev.praetor.cli.command.acl;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags that grant permissions to a new token or role. Only tokens can have roles. */
public final class GrantFlags {

    private final LinkFlags policies;
    private final @Nullable LinkFlags roles;
    private final Setting<List<String>> services;
    private final Setting<List<String>> nodes;
    private final Setting<String> template;
    private final Setting<String> templateFile;
    private final Setting<List<String>> variables;

    /** Declares the flags for a token or a role. */
    public GrantFlags(FlagSet flags, AclKind owner) {
        String subject = owner.noun();
        this.policies = links(flags, subject, AclKind.POLICY);
        this.roles = owner == AclKind.TOKEN ? links(flags, subject, AclKind.ROLE) : null;
        this.services = services(flags, subject);
        this.nodes = nodes(flags, subject);
        this.template =
                flags.string("templated-policy", "", "Templated policy to attach. Set its variables with -var.");
        this.templateFile = flags.string(
                "templated-policy-file", "", "HCL or JSON file of templated policies to attach, with their variables.");
        this.variables = variables(flags, "-templated-policy flag");
    }

    /** Declares the flags that attach policies or roles to a token or role. */
    public static LinkFlags links(FlagSet flags, String subject, AclKind kind) {
        String suffix = " of a " + kind.noun() + " to link to the " + subject + ". May be repeated.";
        return new LinkFlags(flags, kind, "", "ID" + suffix, "Name" + suffix);
    }

    /** Adds {@code -service-identity}. */
    public static Setting<List<String>> services(FlagSet flags, String subject) {
        return flags.list(
                "service-identity", "Service identity to attach to the " + subject + ". " + Identities.SERVICE_USAGE);
    }

    /** Adds {@code -node-identity}. */
    public static Setting<List<String>> nodes(FlagSet flags, String subject) {
        return flags.list("node-identity", "Node identity to attach to the " + subject + ". " + Identities.NODE_USAGE);
    }

    /**
     * Adds {@code -var}.
     *
     * @param usedWith the flags that it applies to, for the help text
     */
    public static Setting<List<String>> variables(FlagSet flags, String usedWith) {
        return flags.list("var", "Variable for the " + usedWith + ", as NAME:VALUE. May be repeated.");
    }

    /** Whether any of the flags is set. */
    public boolean anyGiven() {
        return policies.isGiven()
                || (roles != null && roles.isGiven())
                || services.isGiven()
                || nodes.isGiven()
                || !template.get().isEmpty()
                || !templateFile.get().isEmpty();
    }

    /** Adds the grants to a request body. */
    public void addTo(Map<String, @Nullable Object> object, AclAgent agent) throws AclFailure {
        object.put("ServiceIdentities", Identities.services(services.get()));
        object.put("NodeIdentities", Identities.nodes(nodes.get()));
        object.put("TemplatedPolicies", templatedPolicies(agent));
        object.put("Policies", policies.links(agent));
        if (roles != null) {
            object.put("Roles", roles.links(agent));
        }
    }

    private List<Map<String, @Nullable Object>> templatedPolicies(AclAgent agent) throws AclFailure {
        if (templateFile.get().isEmpty()) {
            return template.get().isEmpty()
                    ? List.of()
                    : List.of(TemplatedPolicies.of(template.get(), variables.get()));
        }
        if (!template.get().isEmpty()) {
            throw new AclFailure(
                    "Cannot combine the use of templated-policy flag with templated-policy-file. Put all templated"
                            + " policies in the file.");
        }
        return TemplatedPolicies.ofFile(templateFile.get(), agent.terminal());
    }
}
