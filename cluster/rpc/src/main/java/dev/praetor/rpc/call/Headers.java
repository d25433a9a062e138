package dev.praetor.rpc.call;

import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.RequestHeader;
import dev.praetor.model.request.RequestHeaderCodec;
import dev.praetor.model.request.ResponseHeader;
import dev.praetor.model.request.ResponseHeaderCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/** Encodes and decodes request and response headers. */
public final class Headers {

    /** The body of an error response or an empty response. */
    private static final byte[] EMPTY_MAP = {(byte) 0x80};

    /** In bytes. A request header holds little more than a method name, which the response repeats. */
    private static final int MAX_REQUEST_HEADER = 4096;

    private Headers() {}

    public static byte[] emptyMap() {
        return EMPTY_MAP;
    }

    public static RequestHeader request(byte[] bytes) {
        if (bytes.length > MAX_REQUEST_HEADER) {
            throw new MsgpackException(
                    "the request header has " + bytes.length + " bytes, the limit is " + MAX_REQUEST_HEADER);
        }
        return MsgpackReader.decode(bytes, RequestHeaderCodec.INSTANCE);
    }

    public static byte[] request(String method, long sequence) {
        return request(method, sequence, WriteOrigin.UNKNOWN);
    }

    /** Encodes a header with the known parts of a write's origin. */
    public static byte[] request(String method, long sequence, WriteOrigin client) {
        return MsgpackWriter.encode(
                new RequestHeader(
                        method,
                        sequence,
                        client.address().isEmpty() ? null : client.address(),
                        client.node().isEmpty() ? null : client.node()),
                RequestHeaderCodec.INSTANCE);
    }

    public static ResponseHeader response(byte[] bytes) {
        return MsgpackReader.decode(bytes, ResponseHeaderCodec.INSTANCE);
    }

    public static byte[] response(String method, long sequence, String error) {
        return MsgpackWriter.encode(new ResponseHeader(method, sequence, error), ResponseHeaderCodec.INSTANCE);
    }
}
