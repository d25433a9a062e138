package dev.praetor.server.members;

/** Decides which servers may be Raft peers. Only Praetor servers ever qualify (ARCHITECTURE.md section 8). */
@FunctionalInterface
public interface ServerRule {

    /** Accepts every server. */
    ServerRule ALL = server -> "";

    /** Returns the reason to log if the server is rejected, or an empty string if it is accepted. */
    String rejectionReason(ServerMember server);

    /** Returns whether a rejected server is expected in the datacenter, and so causes no conflict or error. */
    default boolean ignores(ServerMember server) {
        return false;
    }
}
