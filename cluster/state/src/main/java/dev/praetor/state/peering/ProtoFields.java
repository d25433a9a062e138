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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the fields of a snapshot record by number, and remembers which were requested. The last value of a singular
 * field applies. Not thread-safe.
 */
final class ProtoFields {

    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, List<byte[]>> delimited = new HashMap<>();
    private final Map<Integer, List<ProtoFields>> nested = new TreeMap<>();

    /** The fields with a value other than their default that nobody has requested. */
    private final Set<Integer> unread = new TreeSet<>();

    /**
     * @throws MsgpackException if the message is malformed
     */
    ProtoFields(byte[] message) {
        MessageReader in = MessageReader.unmetered(message);
        try {
            for (int field = in.next(); field != 0; field = in.next()) {
                boolean empty = false;
                if (in.wireType() == WireType.VARINT) {
                    long number = in.number();
                    numbers.put(field, number);
                    empty = number == 0;
                } else if (in.wireType() == WireType.LENGTH) {
                    byte[] bytes = in.bytes();
                    delimited.computeIfAbsent(field, _ -> new ArrayList<>()).add(bytes);
                    empty = bytes.length == 0;
                }
                if (!empty) {
                    unread.add(field);
                }
            }
        } catch (BadMessageException malformed) {
            throw new MsgpackException("proto: cannot parse invalid wire-format data");
        }
    }

    /** Passes on the numbers of the non-empty fields that were not requested, as paths such as {@code 17.4}. */
    void forEachUnread(Consumer<String> action) {
        unread.forEach(field -> action.accept(field.toString()));
        nested.forEach((field, messages) ->
                messages.forEach(message -> message.forEachUnread(path -> action.accept(field + "." + path))));
    }

    long number(int field) {
        unread.remove(field);
        return numbers.getOrDefault(field, 0L);
    }

    String string(int field) {
        List<String> all = strings(field);
        return all == null ? "" : all.getLast();
    }

    /** Returns the values of a repeated field, or null if there are none. */
    @Nullable
    List<String> strings(int field) {
        unread.remove(field);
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
        unread.remove(field);
        return nested.computeIfAbsent(
                field,
                _ -> delimited.getOrDefault(field, List.of()).stream()
                        .map(ProtoFields::new)
                        .toList());
    }
}
