package dev.praetor.cli.command.acl.role;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl role delete}. */
public final class RoleDeleteCommand implements Command {

    private static final String LOOKUP_ERROR = "Error determining role ID";

    private final FlagSet flags = new FlagSet();
    private final Setting<String> id = flags.string("id", "", "ID of the role to delete. A unique prefix is accepted.");
    private final Setting<String> name = flags.string("name", "", "Name of the role to delete.");
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, this::check, this::delete);
    }

    private void check(List<String> arguments) throws AclFailure {
        if (id.get().isEmpty() && name.get().isEmpty()) {
            throw new AclFailure("Must specify the -id or -name parameters");
        }
    }

    private void delete(AclAgent agent) throws AclFailure {
        String fullId =
                id.get().isEmpty() ? findIdByName(agent) : AclKind.ROLE.resolveId(agent, id.get(), LOOKUP_ERROR);
        agent.delete(new Target("/v1/acl/role/", fullId), "Error deleting role \"" + fullId + "\"");
        agent.terminal().out().println("Role \"" + fullId + "\" deleted successfully");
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
        return runner.help("""
            Usage: praetor acl role delete [options] -id ROLE

              Deletes the role selected by -id or -name. Tokens that use it lose its
              permissions.\
            """);
    }
}
