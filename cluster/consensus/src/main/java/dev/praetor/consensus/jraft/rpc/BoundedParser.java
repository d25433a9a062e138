package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.MemoryLimitException;
import java.io.IOException;

/** Parses Raft messages from the network, and rejects those for which protobuf or JRaft would allocate too much. */
final class BoundedParser {
    /** About twenty times the estimate for the largest batch of entries, without their data. */
    private static final long MAX_BYTES = 8 << 20;

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int FIELD_BYTES = 64;
    private static final int UNKNOWN_FIELD_BYTES = 512;

    /** JRaft splits peer names into their parts. */
    private static final int CHARACTER_BYTES = 32;

    /** A message of this length cannot exceed the limit, because each field takes at least two bytes. */
    private static final long ALWAYS_FITS = 2 * MAX_BYTES / UNKNOWN_FIELD_BYTES;

    private BoundedParser() {}

    static Message parse(Parser<? extends Message> parser, byte[] encoded) throws InvalidProtocolBufferException {
        if (encoded.length > ALWAYS_FITS) {
            try {
                Descriptor type = parser.parsePartialFrom(ByteString.EMPTY).getDescriptorForType();
                charge(
                        type,
                        CodedInputStream.newInstance(encoded),
                        Budget.of(MAX_BYTES, "the decoded message", "check its sender"));
            } catch (IOException | MemoryLimitException rejected) {
                throw new InvalidProtocolBufferException(rejected.getMessage());
            }
        }
        Message message = parser.parseFrom(encoded);
        if (message instanceof AppendEntriesRequest append) {
            checkLengths(append);
        }
        // JRaft asks for all of a small file with the largest count, and continues after a partial response.
        return message instanceof GetFileRequest file && file.getCount() > MAX_FILE_BYTES
                ? file.toBuilder().setCount(MAX_FILE_BYTES).build()
                : message;
    }

    /** No Raft message type contains itself, which bounds the recursion. */
    private static void charge(Descriptor type, CodedInputStream in, Budget budget) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            if (wireType == WireFormat.WIRETYPE_START_GROUP) {
                throw new IOException("unexpected group in " + type.getName());
            }
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            FieldDescriptor.Type kind =
                    field != null && field.getLiteType().getWireType() == wireType ? field.getType() : null;
            budget.charge(kind == null ? UNKNOWN_FIELD_BYTES : FIELD_BYTES);
            if (field != null && kind == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                charge(field.getMessageType(), in, budget);
                in.popLimit(outer);
            } else if (kind == FieldDescriptor.Type.STRING) {
                int length = in.readRawVarint32();
                in.skipRawBytes(length);
                budget.charge((long) CHARACTER_BYTES * length);
            } else {
                in.skipField(tag);
            }
        }
    }

    /** JRaft allocates the declared length of each entry without checking it. */
    private static void checkLengths(AppendEntriesRequest append) throws InvalidProtocolBufferException {
        long left = append.getData().size();
        for (EntryMeta entry : append.getEntriesList()) {
            long length = entry.getDataLen();
            if (length < 0 || length > left) {
                throw new InvalidProtocolBufferException(
                        "the entry length " + length + " is not between 0 and " + left);
            }
            left -= length;
        }
    }
}
