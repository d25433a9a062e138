package dev.praetor.cli.command.acl;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A pair of repeatable flags that select policies or roles, one by ID and one by name. */
public final class LinkFlags {

    private final AclKind kind;
    private final Setting<List<String>> ids;
    private final Setting<List<String>> names;

    /**
     * Declares the flags in {@code flags}.
     *
     * @param prefix the flag name prefix: {@code ""} or {@code append-}
     */
    public LinkFlags(FlagSet flags, AclKind kind, String prefix, String idUsage, String nameUsage) {
        this.kind = kind;
        ids = flags.list(prefix + kind.noun() + "-id", idUsage);
        names = flags.list(prefix + kind.noun() + "-name", nameUsage);
    }

    public boolean isGiven() {
        return ids.isGiven() || names.isGiven();
    }

    /** Returns the selected objects as links for a token or role, with ID prefixes expanded. */
    public List<Map<String, @Nullable Object>> links(AclAgent agent) throws AclFailure {
        List<Map<String, @Nullable Object>> links = new ArrayList<>();
        for (String name : names.get()) {
            links.add(Map.of("Name", name));
        }
        for (String id : ids.get()) {
            links.add(Map.of("ID", kind.resolveId(agent, id, "Error resolving " + kind.noun() + " ID ")));
        }
        return links;
    }
}
