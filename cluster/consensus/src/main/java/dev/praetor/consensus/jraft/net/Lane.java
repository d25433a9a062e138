package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.RaftMessage;

/**
 * The purpose of a connection. Heartbeats and elections use their own connection, so that they never queue behind data.
 * The numbers are sent on the wire.
 */
enum Lane {
    CONTROL(0, 1 << 20),
    /** An AppendEntries request holds at most one chunk of a large entry, or half a megabyte of small entries. */
    DATA(1, 8 << 20);

    private final int number;
    private final int maximumFrame;

    Lane(int number, int maximumFrame) {
        this.number = number;
        this.maximumFrame = maximumFrame;
    }

    int number() {
        return number;
    }

    /** Returns the maximum frame size in bytes. */
    int maximumFrame() {
        return maximumFrame;
    }

    static Lane of(RaftMessage kind) {
        return kind.control() ? CONTROL : DATA;
    }

    static Lane of(int number) {
        return switch (number) {
            case 0 -> CONTROL;
            case 1 -> DATA;
            default -> throw new MalformedFrameException("unknown lane " + number);
        };
    }
}
