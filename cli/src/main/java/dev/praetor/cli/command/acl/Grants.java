package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Formats the grants of a token or role: policies, roles, identities and templated policies. */
public final class Grants {

    private static final JsonLayout LINK = JsonLayout.ofStrings("ID", "Name");

    /** The grant fields in a role's JSON output. */
    public static final JsonLayout ROLE_LAYOUT = JsonLayout.ofStrings()
            .optional("Policies", LINK)
            .optional("ServiceIdentities", JsonLayout.ofStrings("ServiceName").optional("Datacenters"))
            .optional("NodeIdentities", JsonLayout.ofStrings("NodeName", "Datacenter"))
            .optional(
                    "TemplatedPolicies",
                    JsonLayout.ofStrings("TemplateName")
                            .optional("TemplateVariables", JsonLayout.ofStrings("Name"))
                            .optional("Datacenters"));

    /** The grant fields in a token's JSON output. */
    public static final JsonLayout TOKEN_LAYOUT = JsonLayout.ofStrings()
            .optional("Policies", LINK)
            .optional("Roles", LINK)
            .and(ROLE_LAYOUT);

    private Grants() {}

    /** Appends a section for each kind of grant that the token or role has. */
    public static void append(StringBuilder out, Map<String, @Nullable Object> object, String indentation) {
        appendSection(out, indentation, "Policies", object.get("Policies"), Grants::link);
        appendSection(out, indentation, "Roles", object.get("Roles"), Grants::link);
        appendSection(out, indentation, "Service Identities", object.get("ServiceIdentities"), Grants::service);
        appendSection(out, indentation, "Node Identities", object.get("NodeIdentities"), Grants::node);
        appendSection(
                out,
                indentation,
                "Templated Policies",
                object.get("TemplatedPolicies"),
                each -> templated(each, indentation + "      "));
    }

    private static void appendSection(
            StringBuilder out,
            String indentation,
            String title,
            @Nullable Object items,
            Function<Map<String, @Nullable Object>, String> line) {
        List<Map<String, @Nullable Object>> all = Fields.objects(items);
        if (all.isEmpty()) {
            return;
        }
        out.append(indentation).append(title).append(":\n");
        for (Map<String, @Nullable Object> each : all) {
            out.append(indentation).append("   ").append(line.apply(each)).append('\n');
        }
    }

    private static String link(Map<String, @Nullable Object> link) {
        return Fields.text(link, "ID") + " - " + Fields.text(link, "Name");
    }

    /** Formats a service identity on one line. */
    public static String service(Map<String, @Nullable Object> identity) {
        return Fields.text(identity, "ServiceName") + " (Datacenters: " + datacenters(identity) + ")";
    }

    /** Formats a node identity on one line. */
    public static String node(Map<String, @Nullable Object> identity) {
        return Fields.text(identity, "NodeName") + " (Datacenter: " + Fields.text(identity, "Datacenter") + ")";
    }

    /** Formats a templated policy, with lines for its variable (if any) and datacenters. No trailing newline. */
    public static String templated(Map<String, @Nullable Object> policy, String indentation) {
        String name = templateVariable(policy);
        return Fields.text(policy, "TemplateName")
                + (name.isEmpty() ? "" : "\n" + indentation + "Name: " + name)
                + "\n" + indentation + "Datacenters: " + datacenters(policy);
    }

    /** Returns a templated policy's {@code Name} variable, or an empty string. */
    static String templateVariable(Map<String, @Nullable Object> policy) {
        Map<String, @Nullable Object> variables = Fields.object(policy.get("TemplateVariables"));
        return Fields.text(JsonLayout.ofStrings("Name").of(variables), "Name");
    }

    static String datacenters(Map<String, @Nullable Object> object) {
        List<String> names = Fields.strings(object, "Datacenters");
        return names.isEmpty() ? "all" : String.join(", ", names);
    }
}
