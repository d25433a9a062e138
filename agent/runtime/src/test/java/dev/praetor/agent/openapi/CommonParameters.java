package dev.praetor.agent.openapi;

import java.util.TreeMap;

/** Generates the reference's table of the parameters that mean the same on every endpoint. */
public final class CommonParameters {

    private CommonParameters() {}

    public static String markdown() {
        StringBuilder page = new StringBuilder("## Common parameters\n\n| parameter | meaning |\n|---|---|\n");
        new TreeMap<>(QueryParameter.SHARED)
                .forEach((name, meaning) -> page.append("| `%s` | %s |\n".formatted(name, meaning)));
        return page.toString();
    }
}
