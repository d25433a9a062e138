package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Formats a token's policies, roles and identities with their rules, indented with tabs. Single-use and not
 * thread-safe.
 */
final class ExpandedGrants {

    private final StringBuilder out;
    private final Map<String, @Nullable Object> token;
    private final List<Map<String, @Nullable Object>> policies;

    ExpandedGrants(StringBuilder out, Map<String, @Nullable Object> token) {
        this.out = out;
        this.token = token;
        this.policies = Fields.objects(token.get("ExpandedPolicies"));
    }

    void append() {
        grants(token, "");
        part("Templated Policies", token.get("TemplatedPolicies"), "", this::templated);
        part("Roles", token.get("Roles"), "", this::role);
    }

    private void grants(Map<String, @Nullable Object> owner, String indentation) {
        part("Policies", owner.get("Policies"), indentation, this::policy);
        part("Service Identities", owner.get("ServiceIdentities"), indentation, this::service);
        part("Node Identities", owner.get("NodeIdentities"), indentation, this::node);
    }

    private void part(
            String title,
            @Nullable Object items,
            String indentation,
            BiConsumer<Map<String, @Nullable Object>, String> writer) {
        List<Map<String, @Nullable Object>> all = Fields.objects(items);
        if (!all.isEmpty()) {
            out.append(indentation).append(title).append(":\n");
            all.forEach(each -> writer.accept(each, indentation + "\t"));
        }
    }

    private void role(Map<String, @Nullable Object> link, String indentation) {
        for (Map<String, @Nullable Object> role : Fields.objects(token.get("ExpandedRoles"))) {
            if (Fields.text(role, "ID").equals(Fields.text(link, "ID"))) {
                head("Role", role, indentation);
                grants(role, indentation + "\t");
            }
        }
    }

    private void policy(Map<String, @Nullable Object> link, String indentation) {
        for (Map<String, @Nullable Object> policy : policies) {
            if (Fields.text(policy, "ID").equals(Fields.text(link, "ID"))) {
                head("Policy", policy, indentation);
                rules("\n" + Fields.text(policy, "Rules"), indentation + "\t");
            }
        }
    }

    private void head(String noun, Map<String, @Nullable Object> object, String indentation) {
        out.append(indentation).append(noun).append(" Name: ").append(Fields.text(object, "Name"));
        out.append('\n').append(indentation).append("\tID: ").append(Fields.text(object, "ID"));
        description(object, indentation);
    }

    private void description(Map<String, @Nullable Object> object, String indentation) {
        out.append('\n').append(indentation).append("\tDescription: ").append(Fields.text(object, "Description"));
        out.append('\n');
    }

    private void rules(String rules, String indentation) {
        out.append(indentation).append("Rules:").append(rules.replace("\n", "\n" + indentation + "\t"));
        out.append("\n\n");
    }

    private void service(Map<String, @Nullable Object> identity, String indentation) {
        out.append(indentation).append("Name: ").append(Grants.service(identity));
        generated("builtin/service", Fields.text(identity, "ServiceName"), indentation);
    }

    private void node(Map<String, @Nullable Object> identity, String indentation) {
        out.append(indentation).append("Name: ").append(Grants.node(identity));
        generated("builtin/node", Fields.text(identity, "NodeName"), indentation);
    }

    private void templated(Map<String, @Nullable Object> policy, String indentation) {
        out.append(indentation).append(Grants.templated(policy, indentation + "\t"));
        generated(Fields.text(policy, "TemplateName"), Grants.templateVariable(policy), indentation);
    }

    /**
     * Appends the policy that the agent generated from a template for {@code name}. The rules of most templates start
     * with a newline.
     */
    private void generated(String template, String name, String indentation) {
        for (Map<String, @Nullable Object> policy : policies) {
            if (Fields.text(policy, "Description").endsWith(" generated from templated policy: " + template)
                    && isFor(name, template, Fields.text(policy, "Rules"))) {
                description(policy, indentation);
                rules(Fields.text(policy, "Rules"), indentation + "\t");
                return;
            }
        }
        out.append("\n\n");
    }

    /** Whether generated rules belong to {@code name}, judging by the first exact-match service or node rule. */
    private static boolean isFor(String name, String template, String rules) {
        String start = (template.equals("builtin/node") ? "node" : "service") + " \"";
        int first = rules.indexOf(start);
        return name.isEmpty() || first < 0 || rules.startsWith(name + "\"", first + start.length());
    }
}
