package dev.praetor.migration.raft;

import static java.util.Objects.requireNonNullElse;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.model.migration.ConsulAppendRequest;
import dev.praetor.model.migration.ConsulAppendRequestCodec;
import dev.praetor.model.migration.ConsulInstallRequest;
import dev.praetor.model.migration.ConsulInstallRequestCodec;
import dev.praetor.model.migration.ConsulLogEntry;
import dev.praetor.model.snapshot.RaftServersCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decodes the requests of Consul's leader, and encodes the responses. */
final class LeaderCodec {
    private static final int NON_VOTER = 1;

    private LeaderCodec() {}

    /** Tells Consul's requests from Praetor's own Raft handshake, which starts with a small 4-byte length. */
    static boolean startsRequest(int first, int second) {
        return (first == RaftCodec.APPEND_ENTRIES || first == RaftCodec.INSTALL_SNAPSHOT) && second >= 0x80;
    }

    /** @throws IOException if the request is malformed, or of a type that a non-voter does not receive */
    static LeaderMessage decode(int type, byte[] body) throws IOException {
        try {
            return switch (type) {
                case RaftCodec.APPEND_ENTRIES -> entries(read(body, ConsulAppendRequestCodec.INSTANCE));
                case RaftCodec.INSTALL_SNAPSHOT -> snapshot(read(body, ConsulInstallRequestCodec.INSTANCE));
                default -> throw new MsgpackException("unexpected type " + type);
            };
        } catch (MsgpackException cause) {
            throw new IOException("invalid Raft request: " + cause.getMessage(), cause);
        }
    }

    static byte[] response(RaftResponse response) {
        return encode("", response);
    }

    /** An error is the only safe refusal: Consul's leader steps down if a heartbeat merely does not succeed. */
    static byte[] error(String reason) {
        return encode("Praetor standby: " + reason, new RaftResponse(0, false, 0));
    }

    private static byte[] encode(String error, RaftResponse response) {
        MsgpackWriter out = new MsgpackWriter();
        out.string(error);
        out.mapHeader(4);
        RaftCodec.number(out, "LastLog", response.lastLog());
        out.key("NoRetryBackoff");
        out.bool(true);
        out.key("Success");
        out.bool(response.success());
        RaftCodec.number(out, "Term", response.term());
        return out.toByteArray();
    }

    private static LeaderMessage entries(ConsulAppendRequest request) {
        requireCounters(request.term(), request.prevLogEntry(), request.prevLogTerm(), request.leaderCommitIndex());
        List<ConsulLogEntry> entries = new ArrayList<>();
        Set<String> voters = new HashSet<>();
        for (ConsulLogEntry entry : Lists.orEmpty(request.entries())) {
            requireCounters(entry.term());
            if (entry.index() != request.prevLogEntry() + entries.size() + 1 || entry.term() > request.term()) {
                throw new MsgpackException("entry " + entry.index() + " of term " + entry.term() + " is out of order");
            }
            if (entry.type() == RaftCodec.CONFIGURATION_ENTRY) {
                voters.addAll(voters(entry.payload()));
            }
            entries.add(entry);
        }
        return new LeaderMessage.Entries(
                request.term(),
                request.id(),
                request.prevLogEntry(),
                request.prevLogTerm(),
                entries,
                request.leaderCommitIndex(),
                voters);
    }

    private static LeaderMessage snapshot(ConsulInstallRequest request) {
        requireCounters(request.term(), request.lastLogIndex(), request.lastLogTerm(), request.size());
        return new LeaderMessage.Snapshot(
                request.term(),
                request.id(),
                request.lastLogIndex(),
                request.lastLogTerm(),
                request.size(),
                voters(requireNonNullElse(request.configuration(), Bytes.EMPTY)));
    }

    private static Set<String> voters(Bytes configuration) {
        return Lists.orEmpty(
                        read(configuration.array(), RaftServersCodec.INSTANCE).servers())
                .stream()
                .filter(server -> server.suffrage() != NON_VOTER)
                .map(server -> server.id())
                .collect(Collectors.toSet());
    }

    private static <T> T read(byte[] encoded, Codec<T> codec) {
        return MsgpackReader.bounded(encoded, 0, encoded.length).value(codec, codec.zero());
    }

    private static void requireCounters(long... values) {
        for (long value : values) {
            RaftCodec.requireCounter("the value", value);
        }
    }
}
