package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.ExpandedTokenView;
import dev.praetor.cli.command.acl.TokenView;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;

/** {@code acl token read}. */
public final class TokenReadCommand extends AclCommand {

    private final AccessorFlags accessor = new AccessorFlags(flags, "read", "");
    private final Setting<Boolean> self =
            flags.bool("self", "Shows the token that this command authenticates with. Replaces -accessor-id.");
    private final Setting<Boolean> expanded =
            flags.bool("expanded", "Also shows the rules of the token's policies, roles and identities.");
    private final AclOutput output = new AclOutput(flags, "Also shows the token's hash and Raft indexes.");

    private void requireSelection(Terminal terminal) throws AclFailure {
        if (self.get() && expanded.get()) {
            throw new AclFailure(
                    "Cannot use both -expanded and -self. Instead, use -expanded and -accessor-id=<accessor id>.");
        }
        if (!self.get()) {
            accessor.requireOne(
                    terminal,
                    "Must specify the -accessor-id parameter",
                    "Use the -accessor-id parameter to specify token by Accessor ID");
        }
    }

    public TokenReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        requireSelection(agent.terminal());
        if (self.get()) {
            output.print(agent, agent.read(AccessorFlags.target("self"), "Error reading token"), new TokenView());
            return;
        }
        String id = accessor.id(agent, "Error determining token ID");
        Target target = AccessorFlags.target(id);
        if (expanded.get()) {
            target.with("expanded", "true");
        }
        output.print(
                agent,
                agent.read(target, "Error reading token \"" + id + "\""),
                expanded.get() ? new ExpandedTokenView() : new TokenView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token read [options] -accessor-id TOKENID

              Shows an ACL token, including its secret. The accessor ID can be a unique
              prefix, or "anonymous" for the token that applies to unauthenticated requests.
              Use -expanded to see all rules that apply to the token, and -self to show the
              token that the command itself uses.

                  $ praetor acl token read -accessor-id=4be56c77 -expanded
                  $ praetor acl token read -self -token-file=token\
            """);
    }
}
