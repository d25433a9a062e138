package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;

/** The header of a user message on a stream, which gives its length in bytes. */
@GoStruct("memberlist.userMsgHeader")
record UserHeader(int userMsgLen) {}
