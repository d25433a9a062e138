package dev.praetor.rpc.select;

/** The network between an agent and the servers that it selects from. */
public enum Network {
    LAN,
    /** Doubles the waits, because one lost packet or one handshake can take half a second. */
    WAN
}
