package dev.praetor.agent.openapi;

import dev.praetor.agent.http.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables of the endpoint reference. */
public final class EndpointTables {
    private static final Map<String, String> GROUPS = Map.of(Endpoint.READ, "*read*", Endpoint.BLOCKING, "*blocking*");

    private EndpointTables() {}

    public static String markdown(List<Endpoint> endpoints) {
        StringBuilder page = new StringBuilder("## Common parameters\n\n| parameter | meaning |\n|---|---|\n");
        new TreeMap<>(QueryParameter.SHARED)
                .forEach((name, meaning) -> page.append("| `%s` | %s |\n".formatted(name, meaning)));
        page.append("""

            ## All endpoints

            Required parameters are bold. *read* stands for %s.
            *blocking* adds `index` and `wait`.

            | endpoint | purpose | query parameters |
            |---|---|---|
            """.formatted(names(Endpoint.READ)));
        for (Endpoint endpoint : endpoints) {
            String parameters = Stream.concat(
                            endpoint.requiredQuery().stream().map(group -> "**" + names(group) + "**"),
                            endpoint.query().stream().map(group -> GROUPS.getOrDefault(group, names(group))))
                    .collect(Collectors.joining(", "));
            page.append("| `%s %s` | %s | %s |\n"
                    .formatted(endpoint.method(), endpoint.path(), endpoint.summary(), parameters));
        }
        return page.toString();
    }

    private static String names(String group) {
        return QueryParameter.parse(List.of(group), false)
                .map(parameter -> "`" + parameter.name() + "`")
                .collect(Collectors.joining(", "));
    }
}
