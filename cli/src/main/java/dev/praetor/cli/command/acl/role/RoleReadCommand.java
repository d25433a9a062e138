package dev.praetor.cli.command.acl.role;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.RoleView;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl role read}. */
public final class RoleReadCommand extends AclCommand {

    private final Setting<String> id = flags.string("id", "", "ID of the role to show. A unique prefix is accepted.");
    private final Setting<String> name = flags.string("name", "", "Name of the role to show.");
    private final AclOutput output = new AclOutput(flags, RoleCreateCommand.META);

    public RoleReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (id.get().isEmpty() && name.get().isEmpty()) {
            throw new AclFailure("Must specify either the -id or -name parameters");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        boolean byName = id.get().isEmpty();
        String idOrName = byName ? name.get() : AclKind.ROLE.resolveId(agent, id.get(), "Error determining role ID");
        Map<String, @Nullable Object> role = agent.require(
                new Target(byName ? "/v1/acl/role/name/" : "/v1/acl/role/", idOrName),
                "Error reading role \"" + idOrName + "\"",
                "Role not found with " + (byName ? "name" : "ID") + " \"" + idOrName + "\"");
        output.print(agent, role, new RoleView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl role read [options] ROLE

              Shows a role. Select it by -name, or by -id with the ID or a unique prefix.

                  $ praetor acl role read -name=developers\
            """);
    }
}
