package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.PolicyView;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl policy create}. */
public final class PolicyCreateCommand extends AclCommand {

    static final String META = "Also shows the hash and Raft indexes.";
    static final String RULES = "Rules as text, @FILE to read a file, or - to read standard input.";
    static final String DATACENTERS = "Limits the policy to this datacenter. Repeatable.";

    private final Setting<String> name = flags.string("name", "", "Policy name. Required.");
    private final Setting<String> description = flags.string("description", "", "Policy description.");
    private final Setting<String> rules = flags.string("rules", "", RULES);
    private final Setting<List<String>> datacenters = flags.list("valid-datacenter", DATACENTERS);
    private final AclOutput output = new AclOutput(flags, META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        AclFailure.requireFlag("name", name.get());
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        Map<String, @Nullable Object> policy = new LinkedHashMap<>();
        policy.put("Name", name.get());
        policy.put("Description", description.get());
        try {
            policy.put("Rules", DataArgument.text(rules.get(), agent.terminal().in()));
        } catch (IOException e) {
            throw new AclFailure("Error loading rules: " + e.getMessage());
        }
        policy.put("Datacenters", datacenters.orNull());
        output.print(
                agent,
                agent.write(new Target("/v1/acl/policy"), policy, "Failed to create new policy"),
                new PolicyView());
        PolicyWarnings.print(agent.terminal(), rules.get(), policy);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl policy create -name NAME [options]

              Creates an ACL policy. Pass the rules inline, as @FILE, or as - to read them
              from standard input.

                  $ praetor acl policy create -name=app-write -rules=@app.hcl
                  $ praetor acl policy create -name=app-read \\
                        -rules='key_prefix "app/" { policy = "read" }'\
            """);
    }
}
