package dev.praetor.cli.command.join;

import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.join.JoinTokenInfoCodec;
import dev.praetor.model.join.JoinTokenOptions;
import dev.praetor.model.join.JoinTokenOptionsCodec;
import dev.praetor.model.wire.JsonWriter;
import java.time.Duration;
import java.util.List;

/** {@code join-token create}: prints a new join token and nothing else. */
public final class JoinTokenCreateCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> server =
            flags.bool("server", "Creates a token for servers instead of client agents.");
    private final Setting<Duration> ttl = flags.duration("ttl", Duration.ofHours(1), "How long the token is valid.");
    private final Setting<Integer> uses =
            flags.integerValue("uses", "How many machines can join with the token. Defaults to 1.");
    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, flags.and(client.flags()), terminal);
        if (!rest.isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        JoinTokenOptions options =
                new JoinTokenOptions(server.get(), GoDuration.format(ttl.get()), uses.isGiven() ? uses.get() : 1);
        try {
            byte[] body = JsonWriter.encode(options, JoinTokenOptionsCodec.INSTANCE);
            AgentResponse response = client.connect(terminal).send("POST", new Target("/v1/praetor/join-token"), body);
            terminal.out().println(response.decode(JoinTokenInfoCodec.INSTANCE).token());
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error creating the join token: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor join-token create [options]

              Prints a token for "praetor join". It cannot be shown again. Whoever has a
              server token can gain full access to the cluster.\
            """, client.flags(), flags);
    }
}
