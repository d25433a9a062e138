package dev.praetor.state.peering;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.WireType;
import dev.praetor.model.wire.MsgpackException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up the fields of a snapshot record by number. The last value of a singular field applies. Immutable. */
final class ProtoFields {

    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, List<byte[]>> delimited = new HashMap<>();

    /**
     * @throws MsgpackException if the message is malformed
     */
    ProtoFields(byte[] message) {
        MessageReader in = MessageReader.unmetered(message);
        try {
            for (int field = in.next(); field != 0; field = in.next()) {
                if (in.wireType() == WireType.VARINT) {
                    numbers.put(field, in.number());
                } else if (in.wireType() == WireType.LENGTH) {
                    delimited.computeIfAbsent(field, _ -> new ArrayList<>()).add(in.bytes());
                }
            }
        } catch (BadMessageException malformed) {
            throw new MsgpackException("proto: cannot parse invalid wire-format data");
        }
    }

    long number(int field) {
        return numbers.getOrDefault(field, 0L);
    }

    String string(int field) {
        List<String> all = strings(field);
        return all == null ? "" : all.getLast();
    }

    /** Returns the values of a repeated field, or null if there are none. */
    @Nullable
    List<String> strings(int field) {
        List<byte[]> all = delimited.get(field);
        return all == null
                ? null
                : all.stream()
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                        .toList();
    }

    ProtoFields message(int field) {
        List<ProtoFields> all = messages(field);
        return all.isEmpty() ? new ProtoFields(new byte[0]) : all.getLast();
    }

    List<ProtoFields> messages(int field) {
        return delimited.getOrDefault(field, List.of()).stream()
                .map(ProtoFields::new)
                .toList();
    }
}
