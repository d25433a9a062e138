package dev.praetor.gossip;

/** A membership change. {@code member} is the state immediately after the change. */
public record MemberEvent(Kind kind, Member member) {

    public enum Kind {
        JOINED,
        LEFT,
        FAILED,
        UPDATED,
        REAPED
    }
}
