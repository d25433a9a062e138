package dev.praetor.state.command;

import dev.praetor.model.feature.Feature;

/**
 * A state change in the Raft log. It carries every timestamp, ID and random number needed to apply it, and never the
 * caller's token.
 *
 * @param type determines the request's record type
 * @param feature the feature that every server must support before this command is proposed. It differs from the
 *     type's feature if the request uses a newer field. It is not encoded, so handlers must not depend on it.
 */
public record Command(CommandType type, Record request, Feature feature) {

    public Command(CommandType type, Record request) {
        this(type, request, type.feature());
    }
}
