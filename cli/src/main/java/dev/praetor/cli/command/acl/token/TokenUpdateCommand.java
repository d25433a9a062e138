package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.GrantFlags;
import dev.praetor.cli.command.acl.Identities;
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
        Map<String, @Nullable Object> token =
                new LinkedHashMap<>(agent.read(AccessorFlags.target(id), "Error when retrieving current token"));
        if (!description.get().isEmpty()) {
            token.put("Description", description.get());
        }
        policies.apply(token, "Policies", agent);
        roles.apply(token, "Roles", agent);
        services.apply(token, "ServiceIdentities");
        nodes.apply(token, "NodeIdentities");
        token.put("TemplatedPolicies", templates.apply(Fields.objects(token.get("TemplatedPolicies")), agent));
        output.print(
                agent, agent.write(AccessorFlags.target(id), token, "Failed to update token " + id), new TokenView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token update [options]

              Updates an ACL token. The -append flags add to the token's current grants, and
              the other flags replace them.

              Policies, roles and templated policies are kept unless a flag replaces them.
              Service and node identities are removed unless you list them again or
              use -append-service-identity and -append-node-identity.

                  $ praetor acl token update -accessor-id=4be56c77 -append-policy-name=app-write\
            """);
    }
}
