package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import java.util.Locale;

/** The list commands that take no filter, such as {@code acl policy list}. */
public final class AclListCommand extends AclCommand {

    /** The kinds of object to list, each with its description of {@code -meta}. */
    public enum ListKind {
        POLICY("policies", "Also shows hashes and Raft indexes."),
        ROLE("roles", "Also shows hashes and Raft indexes."),

        AUTH_METHOD("auth-methods", "Also shows each auth method's Raft indexes.");

        private final String path;
        private final String metadata;

        ListKind(String path, String metadata) {
            this.path = path;
            this.metadata = metadata;
        }

        private String noun() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private final ListKind kind;
    private final AclView view;
    private final AclOutput output;

    public AclListCommand(ListKind kind, AclView view) {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
        this.kind = kind;
        this.view = view;
        output = new AclOutput(flags, kind.metadata);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String failure = "Failed to retrieve the " + kind.noun() + " list";
        output.print(agent, agent.list(new Target("/v1/acl/" + kind.path), failure), view);
    }

    @Override
    public String help() {
        return requests.help("Usage: praetor acl " + kind.noun().replace(' ', '-') + " list [options]\n\n  Lists all "
                + kind.path.replace('-', ' ') + ".");
    }
}
