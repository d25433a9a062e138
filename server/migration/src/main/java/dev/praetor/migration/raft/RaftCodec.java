package dev.praetor.migration.raft;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.io.IOException;
import java.util.List;

/** Encodes requests, each with its type byte, and decodes responses. */
final class RaftCodec {
    static final int APPEND_ENTRIES = 0;
    static final int INSTALL_SNAPSHOT = 2;
    private static final int TIMEOUT_NOW = 3;

    private static final int PROTOCOL_VERSION = 3;
    private static final int SNAPSHOT_VERSION = 1;
    static final int CONFIGURATION_ENTRY = 5;
    private static final int VOTER = 0;

    private static final MsgpackFields RESPONSE =
            new MsgpackFields(List.of("LastLog", "Success", "Term"), List.of(2, 0, 1));

    private RaftCodec() {}

    static byte[] encode(RaftServer sender, AppendEntries request) {
        MsgpackWriter out = begin(APPEND_ENTRIES, sender, 5);
        number(out, "Term", request.term());
        number(out, "PrevLogEntry", request.prevLogIndex());
        number(out, "PrevLogTerm", request.prevLogTerm());
        number(out, "LeaderCommitIndex", request.commitIndex());
        out.key("Entries");
        if (request.voters().isEmpty()) {
            out.nullValue();
            return out.toByteArray();
        }
        out.arrayHeader(1);
        out.mapHeader(4);
        number(out, "Index", request.prevLogIndex() + 1);
        number(out, "Term", request.entryTerm());
        number(out, "Type", CONFIGURATION_ENTRY);
        configuration(out, "Data", request.voters());
        return out.toByteArray();
    }

    static byte[] encode(RaftServer sender, InstallSnapshot request) {
        MsgpackWriter out = begin(INSTALL_SNAPSHOT, sender, 7);
        number(out, "SnapshotVersion", SNAPSHOT_VERSION);
        number(out, "Term", request.term());
        number(out, "LastLogIndex", request.lastLogIndex());
        number(out, "LastLogTerm", request.lastLogTerm());
        configuration(out, "Configuration", request.voters());
        number(out, "ConfigurationIndex", request.configurationIndex());
        number(out, "Size", request.size());
        return out.toByteArray();
    }

    static byte[] timeoutNow(RaftServer sender) {
        return begin(TIMEOUT_NOW, sender, 0).toByteArray();
    }

    /**
     * Decodes the two values of a response.
     *
     * @throws IOException if they are malformed or report an error
     */
    static RaftResponse decode(byte[] error, byte[] body) throws IOException {
        try {
            String message = MsgpackReader.bounded(error, 0, error.length).string();
            if (!message.isEmpty()) {
                throw new IOException("the server reported an error: " + message);
            }
            return response(MsgpackReader.bounded(body, 0, body.length));
        } catch (MsgpackException cause) {
            throw new IOException("invalid response: " + cause.getMessage(), cause);
        }
    }

    private static RaftResponse response(MsgpackReader in) {
        if (!in.beginStruct(RESPONSE)) {
            throw new MsgpackException("the body is nil");
        }
        long lastLog = 0;
        boolean success = false;
        long term = 0;
        for (int field = in.nextField(); field >= 0; field = in.nextField()) {
            switch (field) {
                case 0 -> lastLog = requireCounter("LastLog", in.uint64());
                case 1 -> success = in.bool();
                default -> term = requireCounter("Term", in.uint64());
            }
        }
        return new RaftResponse(term, success, lastLog);
    }

    /** Returns a term or index if callers can compare and increase it as a signed number. */
    static long requireCounter(String name, long value) {
        if (value < 0 || value > Long.MAX_VALUE / 2) {
            throw new MsgpackException(name + " " + Long.toUnsignedString(value) + " is out of range");
        }
        return value;
    }

    private static MsgpackWriter begin(int type, RaftServer sender, int otherFields) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(type);
        out.mapHeader(4 + otherFields);
        number(out, "ProtocolVersion", PROTOCOL_VERSION);
        text(out, "ID", sender.id());
        text(out, "Addr", sender.address());
        text(out, "Leader", sender.address());
        return out;
    }

    private static void configuration(MsgpackWriter out, String name, List<RaftServer> voters) {
        out.key(name);
        out.nested(inner -> {
            inner.mapHeader(1);
            inner.key("Servers");
            inner.arrayHeader(voters.size());
            for (RaftServer voter : voters) {
                inner.mapHeader(3);
                number(inner, "Suffrage", VOTER);
                text(inner, "ID", voter.id());
                text(inner, "Address", voter.address());
            }
        });
    }

    static void number(MsgpackWriter out, String name, long value) {
        out.key(name);
        out.uint64(value);
    }

    private static void text(MsgpackWriter out, String name, String value) {
        out.key(name);
        out.string(value);
    }
}
