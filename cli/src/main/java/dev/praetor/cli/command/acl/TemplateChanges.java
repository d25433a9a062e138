package dev.praetor.cli.command.acl;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags that append to or replace the templated policies of a token or role. */
public final class TemplateChanges {

    private final Source appended;
    private final Source replacement;
    private final Setting<List<String>> variables;
    private final String conflict;

    /** A templated policy name and a file of templated policies. */
    private record Source(Setting<String> template, Setting<String> file) {

        boolean isGiven() {
            return !template.get().isEmpty() || !file.get().isEmpty();
        }
    }

    /** Declares the flags for a token or a role. */
    public TemplateChanges(FlagSet flags, AclKind owner) {
        appended = declare(flags, "append", "to add to the " + owner.noun());
        replacement = declare(flags, "replace", "that replaces the " + owner.noun());
        variables = GrantFlags.variables(flags, "-append-templated-policy or -replace-templated-policy flag");
        // Consul's two error messages differ by this dash.
        conflict = owner == AclKind.TOKEN ? "-" : "";
    }

    private static Source declare(FlagSet flags, String verb, String effect) {
        String name = verb + "-templated-policy";
        return new Source(
                flags.string(name, "", "Templated policy " + effect + "'s current ones. Set its variables with -var."),
                flags.string(
                        name + "-file",
                        "",
                        "Like `-" + name + "`, but reads the policies and their variables from a file."));
    }

    /** Rejects a combination of append and replace flags. */
    public void check() throws AclFailure {
        if (appended.isGiven() && replacement.isGiven()) {
            throw new AclFailure("Cannot combine the use of " + conflict + "append-templated-policy flags with"
                    + " replace-templated-policy. Either replace the list or append to it.");
        }
    }

    public boolean replaces() {
        return replacement.isGiven();
    }

    /** Applies the flags to the current templated policies and returns the new list. */
    public List<Map<String, @Nullable Object>> apply(List<Map<String, @Nullable Object>> current, AclAgent agent)
            throws AclFailure {
        List<Map<String, @Nullable Object>> changed = new ArrayList<>(replaces() ? List.of() : current);
        for (Source source : List.of(appended, replacement)) {
            if (!source.template().get().isEmpty()) {
                changed.add(TemplatedPolicies.of(source.template().get(), variables.get()));
            }
            if (!source.file().get().isEmpty()) {
                changed.addAll(TemplatedPolicies.ofFile(source.file().get(), agent.terminal()));
            }
        }
        return changed;
    }
}
