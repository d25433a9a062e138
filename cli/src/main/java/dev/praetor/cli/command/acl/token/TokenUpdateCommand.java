package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.GrantFlags;
import dev.praetor.cli.command.acl.Identities;
import dev.praetor.cli.command.acl.RemovedGrants;
import dev.praetor.cli.command.acl.TemplateChanges;
import dev.praetor.cli.command.acl.TokenView;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl token update}. */
public final class TokenUpdateCommand extends AclCommand {

    private final AccessorFlags accessor = new AccessorFlags(flags, "update", "");
    private final Setting<String> description = flags.string("description", "", "Description of the token.");
    private final LinkChanges policies = new LinkChanges(flags, AclKind.POLICY, "policies");
    private final LinkChanges roles = new LinkChanges(flags, AclKind.ROLE, "roles");
    private final IdentityChanges services = new IdentityChanges(
            flags, "service", Identities::services, GrantFlags.services(flags, "token"), Identities.SERVICE_USAGE);
    private final IdentityChanges nodes = new IdentityChanges(
            flags, "node", Identities::nodes, GrantFlags.nodes(flags, "token"), Identities.NODE_USAGE);
    private final TemplateChanges templates = new TemplateChanges(flags, AclKind.TOKEN);
    private final AclOutput output = new AclOutput(flags, TokenCreateCommand.META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        accessor.requireOne(
                terminal,
                "Cannot update a token without specifying the -accessor-id parameter",
                "Use the -accessor-id parameter to specify token by Accessor ID");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        policies.check();
        roles.check();
        services.check();
        nodes.check();
        templates.check();
        String id = accessor.id(agent, "Error determining token ID");
        Map<String, @Nullable Object> current =
                agent.read(AccessorFlags.target(id), "Error when retrieving current token");
        Map<String, @Nullable Object> token = new LinkedHashMap<>(current);
        boolean replacing = policies.replaces()
                || roles.replaces()
                || services.replaces()
                || nodes.replaces()
                || templates.replaces();
        if (!description.get().isEmpty()) {
            token.put("Description", description.get());
        }
        policies.apply(token, "Policies", agent);
        roles.apply(token, "Roles", agent);
        services.apply(token, "ServiceIdentities", replacing);
        nodes.apply(token, "NodeIdentities", replacing);
        token.put("TemplatedPolicies", templates.apply(Fields.objects(token.get("TemplatedPolicies")), agent));
        Map<String, @Nullable Object> updated =
                agent.write(AccessorFlags.target(id), token, "Failed to update token " + id);
        output.print(agent, updated, new TokenView());
        if (replacing) {
            RemovedGrants.print(agent.terminal(), current, updated);
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token update [options]

              Updates an ACL token. The -append flags and -description keep the token's
              current grants. A replacing flag, such as -policy-name, replaces the grants of
              its kind. It also removes the service and node identities, unless you list
              them again or append to them. Removed grants are listed on standard error.

                  $ praetor acl token update -accessor-id=4be56c77 -append-policy-name=app-write\
            """);
    }
}
