package dev.praetor.cli.command.join;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.model.wire.JsonWriter;
import java.util.List;

/** {@code setup dns}: creates or deletes the {@link DnsPolicy}. */
public final class SetupDnsCommand implements Command {

    static final String EFFECT = "Anyone who can reach an agent's DNS port can look up all services and nodes.";

    private final ClientFlags client = new ClientFlags();
    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> disable = flags.bool("disable", "Disables DNS again.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, flags.and(client.flags()), terminal);
        if (!rest.isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        try {
            apply(client.connect(terminal));
        } catch (ClientException e) {
            return terminal.fail("Error setting up DNS: " + e.getMessage());
        }
        terminal.out()
                .println(
                        disable.get()
                                ? "Disabled DNS, except on agents that have their own DNS token."
                                : "Enabled DNS on all agents. " + EFFECT);
        return 0;
    }

    private void apply(ConsulClient agent) throws ClientException {
        if (agent.get(new Target("/v1/praetor/grpc")).status() == 404) {
            throw new ClientException("the agent was not set up with init or join; give it a token with:"
                    + " praetor acl set-agent-token dns SECRET");
        }
        AgentResponse existing = agent.get(new Target("/v1/acl/policy/name/", DnsPolicy.NAME));
        String id = existing.status() == 404 ? "" : Fields.text(existing.object(), "ID");
        if (disable.get() && !id.isEmpty()) {
            agent.delete(new Target("/v1/acl/policy/", id)).requireSuccess();
        } else if (!disable.get() && id.isEmpty()) {
            agent.put(new Target("/v1/acl/policy"), JsonWriter.encode(DnsPolicy.create(""), ACLPolicyCodec.INSTANCE))
                    .requireSuccess();
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor setup dns [options]

              Lets all present and future agents resolve services, nodes and prepared
              queries over DNS. DNS queries carry no token, so anyone who can reach an
              agent's DNS port can look them up. HTTP requests still need a token.

              Creates the ACL policy praetor-agent-dns, and requires acl:write.\
            """, client.flags(), flags);
    }
}
