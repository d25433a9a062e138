package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.TokenView;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl token list}. */
public final class TokenListCommand extends AclCommand {

    private final Setting<String> identity = flags.string(
            "identity",
            "",
            "Lists only the tokens of this person or workload: METHOD:SUBJECT, as history shows it, or a name such as"
                    + " a verified email address.");
    private final AclOutput output = new AclOutput(flags, "Also shows each token's hash and Raft indexes.");

    public TokenListCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED).extensions("identity");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        Target target = new Target("/v1/acl/tokens");
        List<Map<String, @Nullable Object>> tokens = agent.list(
                identity.isGiven() ? target.with("identity", identity.get()) : target,
                "Failed to retrieve the token list");
        // Consul ignores the filter, and a script may revoke every token that is listed.
        if (identity.isGiven()
                && tokens.stream()
                        .anyMatch(token -> Fields.text(token, "Identity").isEmpty())) {
            throw new AclFailure("The agent cannot filter tokens by identity; send the request to a Praetor server");
        }
        output.print(agent, tokens, new TokenView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token list [options]

              Lists all tokens, or those of one person or workload:

                  $ praetor acl token list -identity=ada@example.com\
            """);
    }
}
