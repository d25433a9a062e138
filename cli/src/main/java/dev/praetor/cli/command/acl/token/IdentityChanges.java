package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The flags that replace or append to a token's service or node identities. Without either flag, the token keeps its
 * identities, unless the command replaces another kind of grant. Consul removes them then too, and scripts revoke
 * identities that way (cli.md section 2.3).
 */
final class IdentityChanges {

    /** Parses the values of an identity flag. */
    @FunctionalInterface
    interface Parser {
        List<Map<String, @Nullable Object>> parse(List<String> values) throws AclFailure;
    }

    private final String noun;
    private final Parser parser;
    private final Setting<List<String>> replacement;
    private final Setting<List<String>> appended;
    private final Setting<Boolean> merge;

    /**
     * Declares the flags in {@code flags}.
     *
     * @param noun {@code service} or {@code node}
     * @param appendEnd the end of the append flag's description
     */
    IdentityChanges(FlagSet flags, String noun, Parser parser, Setting<List<String>> replacement, String appendEnd) {
        this.noun = noun;
        this.parser = parser;
        this.replacement = replacement;
        appended = flags.list(
                "append-" + noun + "-identity",
                "Adds a " + noun + " identity and keeps the token's current " + noun + " identities. " + appendEnd);
        merge = flags.bool("merge-" + noun + "-identities", "Deprecated. Use -append-" + noun + "-identity instead.");
        flags.deprecated("merge-" + noun + "-identities");
    }

    /** Rejects a combination of replace and append flags. */
    void check() throws AclFailure {
        if (replacement.isGiven() && appended.isGiven()) {
            throw new AclFailure("Cannot combine the use of " + noun + "-identity flag with append-" + noun
                    + "-identity. Either replace the list or append to it.");
        }
    }

    /** Whether the flags replace the current list. With the merge flag, they append to it. */
    boolean replaces() {
        return replacement.isGiven() && !merge.get();
    }

    /**
     * Applies the flags to a field of the token.
     *
     * @param replacing whether the command replaces any kind of grant
     */
    void apply(Map<String, @Nullable Object> token, String field, boolean replacing) throws AclFailure {
        boolean keepCurrent = !replacing || merge.get() || appended.isGiven();
        List<Map<String, @Nullable Object>> identities =
                new ArrayList<>(keepCurrent ? Fields.objects(token.get(field)) : List.of());
        identities.addAll(parser.parse(replacement.get()));
        identities.addAll(parser.parse(appended.get()));
        token.put(field, identities);
    }
}
