package dev.praetor.cli.command.acl;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.IndentedJson;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code -format} and optional {@code -meta} flags, and the output that they select. */
public final class AclOutput {

    private final Setting<String> format;
    private final Setting<Boolean> meta;

    /** Adds {@code -format} to the flags of a command. */
    public AclOutput(FlagSet flags) {
        this(flags, new FlagSet().bool("meta", ""));
    }

    /** Adds {@code -format} and {@code -meta}. */
    public AclOutput(FlagSet flags, String metaUsage) {
        this(flags, flags.bool("meta", metaUsage));
    }

    private AclOutput(FlagSet flags, Setting<Boolean> meta) {
        this.format = flags.string("format", "pretty", "Output format: pretty or json.");
        this.meta = meta;
    }

    /**
     * Rejects an unknown format. Commands that write call this first; otherwise a token could be created and its secret
     * never shown.
     */
    public void requireKnownFormat() throws AclFailure {
        if (!format.get().equals("pretty") && !isJson()) {
            throw new AclFailure("Unknown format: " + format.get());
        }
    }

    public boolean isJson() {
        return format.get().equals("json");
    }

    /** Prints an object. */
    public void print(AclAgent agent, Map<String, @Nullable Object> object, AclView view) throws AclFailure {
        requireKnownFormat();
        StringBuilder text = new StringBuilder();
        view.appendPretty(text, object, meta.get());
        agent.terminal()
                .out()
                .println(isJson() ? IndentedJson.text(view.jsonLayout().of(object), "    ") : text.toString());
    }

    /** Prints a list. In the pretty format, an empty list prints nothing. */
    public void print(AclAgent agent, List<Map<String, @Nullable Object>> objects, AclView view) throws AclFailure {
        requireKnownFormat();
        StringBuilder text = new StringBuilder();
        objects.forEach(object -> view.appendPrettyListItem(text, object, meta.get()));
        if (isJson() || !text.isEmpty()) {
            agent.terminal()
                    .out()
                    .println(isJson() ? IndentedJson.text(view.listJsonLayout().of(objects), "    ") : text.toString());
        }
    }
}
