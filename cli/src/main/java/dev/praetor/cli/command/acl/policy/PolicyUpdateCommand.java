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

/** {@code acl policy update}. */
public final class PolicyUpdateCommand extends AclCommand {

    private final PolicySelector selector =
            new PolicySelector(flags, "update", "Name of the policy to update, or its new name if -id is given.");
    private final Setting<String> description = flags.string("description", "", "Policy description.");
    private final Setting<String> rules = flags.string("rules", "", PolicyCreateCommand.RULES);
    private final Setting<List<String>> datacenters = flags.list("valid-datacenter", PolicyCreateCommand.DATACENTERS);
    private final Setting<Boolean> noMerge = flags.bool(
            "no-merge", "Replaces the whole policy instead of merging. Omitted fields are cleared; the ID is kept.");
    private final AclOutput output = new AclOutput(flags, PolicyCreateCommand.META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        selector.requireOne();
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        String id = selector.id(agent);
        Map<String, @Nullable Object> changes = changes(agent);
        Map<String, @Nullable Object> policy = new LinkedHashMap<>();
        if (!noMerge.get()) {
            policy.putAll(agent.read(new Target(PolicySelector.PATH, id), "Error reading policy \"" + id + "\""));
        }
        policy.put("ID", id);
        policy.putAll(changes);
        output.print(
                agent,
                agent.write(new Target(PolicySelector.PATH, id), policy, "Error updating policy \"" + id + "\""),
                new PolicyView());
        PolicyWarnings.print(agent.terminal(), rules.get(), policy);
    }

    private Map<String, @Nullable Object> changes(AclAgent agent) throws AclFailure {
        Map<String, @Nullable Object> changes = new LinkedHashMap<>();
        if (selector.name().isGiven()) {
            changes.put("Name", selector.name().get());
        }
        if (description.isGiven()) {
            changes.put("Description", description.get());
        }
        if (rules.isGiven()) {
            try {
                changes.put(
                        "Rules", DataArgument.text(rules.get(), agent.terminal().in()));
            } catch (IOException e) {
                throw new AclFailure("Error loading data source: " + e.getMessage());
            }
        }
        if (datacenters.isGiven()) {
            changes.put("Datacenters", datacenters.get());
        }
        return changes;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl policy update [options]

              Updates the policy selected by -id or by its current -name. Fields that you
              omit keep their values, unless you pass -no-merge, which clears them.

                  $ praetor acl policy update -name=app-write -rules=@app.hcl
                  $ praetor acl policy update -id=fdabbcb5 -name=new-name\
            """);
    }
}
