package dev.praetor.consensus.jraft;

/** Looks up member addresses. They are not part of the Raft identity, so that they can change. Thread-safe. */
public interface AddressBook {

    /** Returns the {@code ip:port} of a member's server port, or an empty string if it is unknown. */
    String address(String memberId);
}
