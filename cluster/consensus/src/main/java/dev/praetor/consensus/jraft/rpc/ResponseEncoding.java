package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.Arrays;

/**
 * Encodes a response: one byte that distinguishes an error from a normal response, followed by the protobuf message.
 */
final class ResponseEncoding {

    private static final byte NORMAL = 0;
    private static final byte ERROR = 1;

    private ResponseEncoding() {}

    static byte[] encode(Message response) {
        byte[] body = response.toByteArray();
        byte[] result = new byte[body.length + 1];
        result[0] = response instanceof ErrorResponse ? ERROR : NORMAL;
        System.arraycopy(body, 0, result, 1, body.length);
        return result;
    }

    /** Encodes a rejection that the sender retries, and that does not reveal this member's term. */
    static byte[] busy(String reason) {
        return encode(ErrorResponse.newBuilder()
                .setErrorCode(RaftError.EBUSY.getNumber())
                .setErrorMsg(reason)
                .build());
    }

    static Message decode(RaftMessage kind, byte[] response) throws InvalidProtocolBufferException {
        if (response.length == 0) {
            throw new InvalidProtocolBufferException("an empty response");
        }
        byte[] body = Arrays.copyOfRange(response, 1, response.length);
        return BoundedParser.parse(response[0] == ERROR ? ErrorResponse.parser() : kind.responseParser(), body);
    }
}
