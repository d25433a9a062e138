package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the grants that an update removed. It uses standard error, because scripts parse standard output. */
public final class RemovedGrants {

    private record Kind(String field, String noun, Function<Map<String, @Nullable Object>, String> label) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("Policies", "policy", link -> Fields.text(link, "Name")),
            new Kind("Roles", "role", link -> Fields.text(link, "Name")),
            new Kind("ServiceIdentities", "service identity", Grants::service),
            new Kind("NodeIdentities", "node identity", Grants::node),
            new Kind("TemplatedPolicies", "templated policy", RemovedGrants::templated));

    private RemovedGrants() {}

    /** Compares two versions of a token, both as the servers returned them. */
    public static void print(
            Terminal terminal, Map<String, @Nullable Object> before, Map<String, @Nullable Object> after) {
        for (Kind kind : KINDS) {
            Set<String> kept = Fields.objects(after.get(kind.field())).stream()
                    .map(kind.label())
                    .collect(Collectors.toSet());
            Fields.objects(before.get(kind.field())).stream()
                    .map(kind.label())
                    .filter(label -> !kept.contains(label))
                    .sorted()
                    .forEach(label -> terminal.error().println("Removed " + kind.noun() + " " + label));
        }
    }

    private static String templated(Map<String, @Nullable Object> policy) {
        String name = Grants.templateVariable(policy);
        return Fields.text(policy, "TemplateName") + " (" + (name.isEmpty() ? "" : "Name: " + name + ", ")
                + "Datacenters: " + Grants.datacenters(policy) + ")";
    }
}
