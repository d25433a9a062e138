package dev.praetor.cli.command.acl.template;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.JsonLayout;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code -format} flag of the templated policy commands, whose error message differs from that of the other ACL
 * commands.
 */
final class TemplateOutput {

    private static final JsonLayout LAYOUT = JsonLayout.ofStrings("TemplateName", "Schema", "Template", "Description");

    private final Setting<String> format;

    TemplateOutput(FlagSet flags) {
        format = flags.string("format", "pretty", "Output format: pretty or json.");
    }

    /** Returns the fields of a template that are printed. */
    static Map<String, @Nullable Object> printedFields(@Nullable Object template) {
        return LAYOUT.of(Fields.object(template));
    }

    /** Prints {@code tree} as JSON or {@code text} as is, depending on the format. */
    void print(AclAgent agent, Map<String, @Nullable Object> tree, String text) throws AclFailure {
        switch (format.get()) {
            case "pretty" -> agent.terminal().out().println(text);
            case "json" -> agent.terminal().out().println(IndentedJson.text(tree, "    "));
            default -> throw new AclFailure("unknown format: " + GoQuote.quote(format.get()));
        }
    }
}
