package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclKind;
import dev.praetor.cli.command.acl.LinkFlags;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags that replace or append to a token's policies or roles. Without them, the token keeps its current ones. */
final class LinkChanges {

    private final String noun;
    private final String plural;
    private final LinkFlags replacement;
    private final LinkFlags appended;
    private final Setting<Boolean> merge;

    /** Declares the flags in {@code flags}. */
    LinkChanges(FlagSet flags, AclKind kind, String plural) {
        this.noun = kind.noun();
        this.plural = plural;
        String replaceUsage = " of a " + noun + " that replaces the token's current " + plural + ". May be repeated.";
        String appendUsage =
                " of a " + noun + " to grant the token, keeping its current " + plural + ". May be repeated.";
        replacement = new LinkFlags(flags, kind, "", "ID" + replaceUsage, "Name" + replaceUsage);
        appended = new LinkFlags(flags, kind, "append-", "ID" + appendUsage, "Name" + appendUsage);
        merge = flags.bool(
                "merge-" + plural, "Deprecated. Use -append-" + noun + "-id or -append-" + noun + "-name instead.");
        flags.deprecated("merge-" + plural);
    }

    /** Rejects a combination of replace and append flags. */
    void check() throws AclFailure {
        if (replacement.isGiven() && appended.isGiven()) {
            throw new AclFailure("Cannot combine the use of " + noun + "-id/" + noun + "-name flags with append-"
                    + " variants. Either replace the list or append to it.");
        }
    }

    /** Whether the flags replace the current list. With the merge flag, they append to it. */
    boolean replaces() {
        return replacement.isGiven() && !merge.get();
    }

    /** Applies the flags to a field of the token. */
    void apply(Map<String, @Nullable Object> token, String field, AclAgent agent) throws AclFailure {
        if (merge.get()) {
            agent.terminal()
                    .error()
                    .println("merge-" + plural + " is deprecated and will be removed in a future Consul version. Use"
                            + " `append-" + noun + "-name` or `append-" + noun + "-id` instead.");
        }
        List<Map<String, @Nullable Object>> links =
                new ArrayList<>(replaces() ? List.of() : Fields.objects(token.get(field)));
        links.addAll(replacement.links(agent));
        links.addAll(appended.links(agent));
        token.put(field, links);
    }
}
