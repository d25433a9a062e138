package dev.praetor.gossip.codec;

/** A memberlist message without its outer layers (wire-gossip.md section 3). */
public sealed interface Message
        permits Ping, IndirectPing, Ack, Nack, Suspect, Alive, Dead, UserMessage, ErrorMessage, PushPull {

    /** Returns the type byte that precedes the message. */
    int type();
}
