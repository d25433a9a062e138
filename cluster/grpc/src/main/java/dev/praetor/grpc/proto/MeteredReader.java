package dev.praetor.grpc.proto;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.model.wire.DecodeBudget;

/** Creates readers for messages from the network. */
public final class MeteredReader {

    /** The memory for one decoded message, in bytes. Two bytes of input can stand for a large record. */
    private static final long MAX_MEMORY = HeapShare.DECODED_GRPC_MESSAGE.bytes();

    private MeteredReader() {}

    public static MessageReader of(byte[] message) {
        return of(message, MAX_MEMORY);
    }

    static MessageReader of(byte[] message, long maxMemory) {
        return new MessageReader(message, DecodeBudget.forMessage(maxMemory, BadMessageException::new)::charge);
    }
}
