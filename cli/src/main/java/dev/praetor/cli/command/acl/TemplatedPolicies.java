package dev.praetor.cli.command.acl;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses templated policies from flags and files. */
public final class TemplatedPolicies {

    private static final JsonLayout VARIABLES = JsonLayout.ofStrings("Name");

    private TemplatedPolicies() {}

    /**
     * Builds a templated policy from {@code -var} flags. Only {@code name} is recognized, and its last value wins.
     *
     * @param variables each in the form {@code NAME:VALUE}
     */
    public static Map<String, @Nullable Object> of(String template, List<String> variables) throws AclFailure {
        String name = "";
        for (String variable : variables) {
            String[] parts = variable.split(":", -1);
            if (parts.length != 2) {
                throw new AclFailure(
                        "malformed -var argument: " + GoQuote.quote(variable) + ", expecting VariableName:Value");
            }
            if (parts[0].equalsIgnoreCase("name")) {
                name = parts[1];
            }
        }
        return variables.isEmpty() ? Map.of("TemplateName", template) : of(template, name);
    }

    private static Map<String, @Nullable Object> of(String template, String name) {
        return Map.of("TemplateName", template, "TemplateVariables", Map.of("Name", name));
    }

    /** Reads an HCL or JSON file with a {@code TemplatedPolicy "NAME"} block of variables for each policy. */
    public static List<Map<String, @Nullable Object>> ofFile(String file, Terminal terminal) throws AclFailure {
        Map<String, Object> content;
        try {
            String text = DataArgument.text("@" + file, terminal.in());
            content = Hcl.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException | HclException e) {
            throw new AclFailure(String.valueOf(e.getMessage()));
        }
        List<Map<String, @Nullable Object>> policies = new ArrayList<>();
        for (Map<String, @Nullable Object> block : Fields.objects(content.get("TemplatedPolicy"))) {
            for (Map.Entry<String, @Nullable Object> template : block.entrySet()) {
                for (Map<String, @Nullable Object> variables : Fields.objects(template.getValue())) {
                    policies.add(of(template.getKey(), name(template.getKey(), VARIABLES.of(variables))));
                }
            }
        }
        if (policies.isEmpty()) {
            throw new AclFailure(file + " contains no TemplatedPolicy \"NAME\" { … } block");
        }
        return policies;
    }

    private static String name(String template, Map<String, @Nullable Object> variables) throws AclFailure {
        return switch (variables.get("Name")) {
            case String text -> text;
            case Long number -> number.toString();
            case null, default -> throw new AclFailure("TemplatedPolicy \"" + template + "\": Name must be a string");
        };
    }
}
