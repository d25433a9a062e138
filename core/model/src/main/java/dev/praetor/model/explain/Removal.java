package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;

/**
 * How to remove a node or instance from the catalog permanently.
 *
 * @param by one of the constants; more may be added
 * @param how a sentence
 * @param command a shell command
 */
@GoStruct("Removal")
public record Removal(String by, String how, String command) {

    /** It must be deregistered on its agent. */
    public static final String AGENT = "agent";

    /** Deregistering it from the catalog is enough, because nothing will register it again. */
    public static final String CATALOG = "catalog";

    /** The agent must be marked as left. */
    public static final String FORCE_LEAVE = "force-leave";
}
