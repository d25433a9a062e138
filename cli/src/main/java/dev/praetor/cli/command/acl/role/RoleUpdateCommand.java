package dev.praetor.cli.command.acl.role;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.GrantFlags;
import dev.praetor.cli.command.acl.Identities;
import dev.praetor.cli.command.acl.LinkFlags;
import dev.praetor.cli.command.acl.RoleView;
import dev.praetor.cli.command.acl.TemplateChanges;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl role update}. */
public final class RoleUpdateCommand extends AclCommand {

    private final Setting<String> id = flags.string("id", "", "ID of the role to update. A unique prefix is accepted.");
    private final Setting<String> name = flags.string("name", "", "New name of the role.");
    private final Setting<String> description = flags.string("description", "", "Description of the role.");
    private final LinkFlags policies = GrantFlags.links(flags, "role", AclKind.POLICY);
    private final Setting<List<String>> services = GrantFlags.services(flags, "role");
    private final Setting<List<String>> nodes = GrantFlags.nodes(flags, "role");
    private final TemplateChanges templates = new TemplateChanges(flags, AclKind.ROLE);
    private final Setting<Boolean> noMerge = flags.bool(
            "no-merge", "Replaces the whole role instead of merging. Omitted fields are cleared; the ID is kept.");
    private final AclOutput output = new AclOutput(flags, RoleCreateCommand.META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (id.get().isEmpty()) {
            throw new AclFailure("Cannot update a role without specifying the -id parameter");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        templates.check();
        String fullId = AclKind.ROLE.resolveId(agent, id.get(), "Error determining role ID");
        Target target = new Target("/v1/acl/role/", fullId);
        Map<String, @Nullable Object> current = agent.require(
                target, "Error when retrieving current role", "Role not found with ID \"" + fullId + "\"");
        Map<String, @Nullable Object> role = applyChanges(noMerge.get() ? Map.of() : current, agent);
        role.put("ID", fullId);
        output.print(agent, agent.write(target, role, "Error updating role \"" + fullId + "\""), new RoleView());
    }

    private Map<String, @Nullable Object> applyChanges(Map<String, @Nullable Object> current, AclAgent agent)
            throws AclFailure {
        Map<String, @Nullable Object> role = new LinkedHashMap<>(current);
        if (!name.get().isEmpty()) {
            role.put("Name", name.get());
        }
        if (!description.get().isEmpty()) {
            role.put("Description", description.get());
        }
        role.put("ServiceIdentities", mergeServiceIdentities(current));
        role.put("NodeIdentities", concat(current, "NodeIdentities", Identities.nodes(nodes.get())));
        role.put("TemplatedPolicies", templates.apply(Fields.objects(current.get("TemplatedPolicies")), agent));
        role.put("Policies", concat(current, "Policies", policies.links(agent)));
        return role;
    }

    /** Merges service identities. A new identity replaces an existing one for the same service. */
    private List<Map<String, @Nullable Object>> mergeServiceIdentities(Map<String, @Nullable Object> current)
            throws AclFailure {
        List<Map<String, @Nullable Object>> all = new ArrayList<>(Fields.objects(current.get("ServiceIdentities")));
        for (Map<String, @Nullable Object> added : Identities.services(services.get())) {
            int index =
                    all.stream().map(each -> each.get("ServiceName")).toList().indexOf(added.get("ServiceName"));
            if (index >= 0) {
                all.set(index, added);
            } else {
                all.add(added);
            }
        }
        return all;
    }

    /** Concatenates the current and new values. The server removes duplicates. */
    private static List<Map<String, @Nullable Object>> concat(
            Map<String, @Nullable Object> current, String field, List<Map<String, @Nullable Object>> added) {
        List<Map<String, @Nullable Object>> all = new ArrayList<>(Fields.objects(current.get(field)));
        all.addAll(added);
        return all;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl role update [options]

              Updates the role selected by -id. The given policies and identities are added
              to the role's current ones, or replace them if you pass -no-merge.

                  $ praetor acl role update -id=aa9fbf39 -policy-name=app-write
                  $ praetor acl role update -id=aa9fbf39 -no-merge -name=developers \\
                        -policy-name=app-read\
            """);
    }
}
