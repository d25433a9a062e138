package dev.praetor.gossip;

import java.util.Locale;

/** The status of a member. The lowercase names are serf's, and the numbers are those in {@code agent/members}. */
public enum MemberStatus {
    NONE(0),
    ALIVE(1),
    LEAVING(2),
    LEFT(3),
    FAILED(4);

    private final int number;

    MemberStatus(int number) {
        this.number = number;
    }

    /** Returns the number used on the wire and in {@code agent/members}. */
    public int number() {
        return number;
    }

    /** Returns serf's name for the status, such as {@code alive}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
