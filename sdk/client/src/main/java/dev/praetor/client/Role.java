package dev.praetor.client;

/**
 * The replication role that a PostgreSQL check requires.
 *
 * {@snippet lang = java :
 * Check writable = Check.postgres(URI.create("postgres://monitor@10.0.0.5/postgres")).role(Role.PRIMARY);
 * }
 */
public enum Role {
    /** A server that accepts writes. */
    PRIMARY,
    /** A hot standby. */
    REPLICA
}
