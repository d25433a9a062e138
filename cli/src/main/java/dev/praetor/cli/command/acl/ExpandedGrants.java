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
        appendGrants(token, "");
        appendSection("Templated Policies", token.get("TemplatedPolicies"), "", this::appendTemplatedPolicy);
        appendSection("Roles", token.get("Roles"), "", this::appendRole);
    }

    private void appendGrants(Map<String, @Nullable Object> owner, String indentation) {
        appendSection("Policies", owner.get("Policies"), indentation, this::appendPolicy);
        appendSection("Service Identities", owner.get("ServiceIdentities"), indentation, this::appendServiceIdentity);
        appendSection("Node Identities", owner.get("NodeIdentities"), indentation, this::appendNodeIdentity);
    }

    private void appendSection(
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

    private void appendRole(Map<String, @Nullable Object> link, String indentation) {
        for (Map<String, @Nullable Object> role : Fields.objects(token.get("ExpandedRoles"))) {
            if (Fields.text(role, "ID").equals(Fields.text(link, "ID"))) {
                appendHeading("Role", role, indentation);
                appendGrants(role, indentation + "\t");
            }
        }
    }

    private void appendPolicy(Map<String, @Nullable Object> link, String indentation) {
        for (Map<String, @Nullable Object> policy : policies) {
            if (Fields.text(policy, "ID").equals(Fields.text(link, "ID"))) {
                appendHeading("Policy", policy, indentation);
                appendRules("\n" + Fields.text(policy, "Rules"), indentation + "\t");
            }
        }
    }

    private void appendHeading(String noun, Map<String, @Nullable Object> object, String indentation) {
        out.append(indentation).append(noun).append(" Name: ").append(Fields.text(object, "Name"));
        out.append('\n').append(indentation).append("\tID: ").append(Fields.text(object, "ID"));
        appendDescription(object, indentation);
    }

    private void appendDescription(Map<String, @Nullable Object> object, String indentation) {
        out.append('\n').append(indentation).append("\tDescription: ").append(Fields.text(object, "Description"));
        out.append('\n');
    }

    private void appendRules(String rules, String indentation) {
        out.append(indentation).append("Rules:").append(rules.replace("\n", "\n" + indentation + "\t"));
        out.append("\n\n");
    }

    private void appendServiceIdentity(Map<String, @Nullable Object> identity, String indentation) {
        out.append(indentation).append("Name: ").append(Grants.service(identity));
        appendGeneratedPolicy("builtin/service", Fields.text(identity, "ServiceName"), indentation);
    }

    private void appendNodeIdentity(Map<String, @Nullable Object> identity, String indentation) {
        out.append(indentation).append("Name: ").append(Grants.node(identity));
        appendGeneratedPolicy("builtin/node", Fields.text(identity, "NodeName"), indentation);
    }

    private void appendTemplatedPolicy(Map<String, @Nullable Object> policy, String indentation) {
        out.append(indentation).append(Grants.templated(policy, indentation + "\t"));
        appendGeneratedPolicy(Fields.text(policy, "TemplateName"), Grants.templateVariable(policy), indentation);
    }

    /**
     * Appends the policy that the agent generated from a template for {@code name}. The rules of most templates start
     * with a newline.
     */
    private void appendGeneratedPolicy(String template, String name, String indentation) {
        for (Map<String, @Nullable Object> policy : policies) {
            if (Fields.text(policy, "Description").endsWith(" generated from templated policy: " + template)
                    && isFor(name, template, Fields.text(policy, "Rules"))) {
                appendDescription(policy, indentation);
                appendRules(Fields.text(policy, "Rules"), indentation + "\t");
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
