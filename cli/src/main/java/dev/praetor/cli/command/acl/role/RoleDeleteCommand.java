package dev.praetor.cli.command.acl.role;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl role delete}. */
public final class RoleDeleteCommand extends AclCommand {

    private static final String LOOKUP_ERROR = "Error determining role ID";

    private final Setting<String> id = flags.string("id", "", "ID of the role to delete. A unique prefix is accepted.");
    private final Setting<String> name = flags.string("name", "", "Name of the role to delete.");

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (id.get().isEmpty() && name.get().isEmpty()) {
            throw new AclFailure("Must specify the -id or -name parameters");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String fullId =
                id.get().isEmpty() ? findIdByName(agent) : AclKind.ROLE.resolveId(agent, id.get(), LOOKUP_ERROR);
        agent.delete(new Target("/v1/acl/role/", fullId), "Role", fullId);
    }

    private String findIdByName(AclAgent agent) throws AclFailure {
        for (Map<String, @Nullable Object> role : AclKind.ROLE.listAll(agent, LOOKUP_ERROR)) {
            if (Fields.text(role, "Name").equals(name.get())) {
                return Fields.text(role, "ID");
            }
        }
        throw new AclFailure(LOOKUP_ERROR + ": No such role with name " + name.get());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl role delete [options] -id ROLE

              Deletes the role selected by -id or -name. Tokens that use it lose its
              permissions.\
            """);
    }
}
