package dev.praetor.state.command;

/**
 * A state change in the Raft log. It carries every timestamp, ID and random number needed to apply it, and never the
 * caller's token.
 *
 * @param type determines the request's record type
 */
public record Command(MessageType type, Record request) {

    public Command(CommandType type, Record request) {
        this((MessageType) type, request);
    }
}
