package dev.praetor.cli.command.acl.role;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.GrantFlags;
import dev.praetor.cli.command.acl.RoleView;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl role create}. */
public final class RoleCreateCommand extends AclCommand {

    static final String META = "Also shows the role's hash and Raft indexes.";

    private final Setting<String> name = flags.string("name", "", "Name of the role. Required.");
    private final Setting<String> description = flags.string("description", "", "Description of the role.");
    private final GrantFlags grants = new GrantFlags(flags, AclKind.ROLE);
    private final AclOutput output = new AclOutput(flags, META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        AclFailure.requireFlag("name", name.get());
        if (!grants.anyGiven()) {
            throw new AclFailure("Cannot create a role without specifying -policy-name, -policy-id, -service-identity,"
                    + " -node-identity, -templated-policy-file or -templated-policy at least once");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        Map<String, @Nullable Object> role = new LinkedHashMap<>();
        role.put("Name", name.get());
        role.put("Description", description.get());
        grants.addTo(role, agent);
        output.print(agent, agent.write(new Target("/v1/acl/role"), role, "Failed to create new role"), new RoleView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl role create -name NAME [options]

              Creates an ACL role. Every token with the role gets the role's policies and
              identities.

                  $ praetor acl role create -name=developers -policy-name=app-read \\
                        -service-identity=web\
            """);
    }
}
