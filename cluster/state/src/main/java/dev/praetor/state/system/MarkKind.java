package dev.praetor.state.system;

import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;

/** The kind of query that a mark tracks. The codes are stored in snapshots and must not change. */
public enum MarkKind {
    /** The instances of a service, with their nodes. */
    INSTANCES('i'),
    /** The instances of a service, with their nodes and checks. */
    HEALTH('h'),
    /** The mesh endpoints of a service, with their nodes. */
    CONNECT_INSTANCES('c'),
    /** The mesh endpoints of a service, with their nodes and checks. */
    CONNECT_HEALTH('g'),
    /** The checks of a service. */
    SERVICE_CHECKS('k'),
    /** A node and its services. */
    NODE_SERVICES('n'),
    /** The checks of a node and of its services. */
    NODE_CHECKS('m'),
    /** The sessions of a node. */
    NODE_SESSIONS('s'),
    /** The coordinates of a node. */
    NODE_COORDINATES('o'),
    /** A session, by its exact ID. */
    SESSION('e'),
    /** The checks in one status. */
    STATUS('t'),
    /** All instances of all services, for the list of their names; its only subject is the empty name. */
    SERVICE_NAMES('a');

    private final char code;

    MarkKind(char code) {
        this.code = code;
    }

    /** The code as one byte. */
    byte[] code() {
        return new byte[] {(byte) code};
    }

    /** The code as a letter, for snapshots. */
    public String letter() {
        return String.valueOf(code);
    }

    /**
     * The kind with a letter.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static MarkKind ofLetter(String letter) {
        for (MarkKind kind : values()) {
            if (kind.letter().equals(letter)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown kind of mark: " + letter);
    }

    /** The interest that is touched when a mark of this kind rises. */
    public Interest interest(Scope scope, String name) {
        return switch (this) {
            case INSTANCES, HEALTH, CONNECT_INSTANCES, CONNECT_HEALTH, SERVICE_CHECKS ->
                new Interest.Service(scope, name);
            case NODE_SERVICES, NODE_CHECKS, NODE_SESSIONS -> new Interest.Node(scope, name);
            case SESSION -> new Interest.Session(scope, name);
            case NODE_COORDINATES, STATUS, SERVICE_NAMES -> new Interest.Subject(scope, code, name);
        };
    }
}
