package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.Data;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.MessageWriter;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.QueryParser;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An encoded response with the tables needed to reorder and drop its records. It is built once per question and catalog
 * state, cached as a byte array, and assembled for each query. Immutable.
 * <h2>Why records can be moved</h2>
 *
 * <p>Only the answer records of service responses move. Each consists of a pointer to the question, which never moves,
 * and data without pointers: an address, or an SRV target, which is never compressed (RFC 2782). Additional records may
 * point to a target inside an answer. The template lists those pointers by answer and offset, and the assembler patches
 * them. When records are dropped, the additional section is rewritten as one address per remaining SRV record
 * (semantics.md 10.8), pointing to that record's target, so no pointer dangles.
 * <h2>Layout</h2>
 *
 * <p>A header of {@value #HEADER_BYTES} bytes; for each answer its offset, uncompressed length, glue record index, and
 * target offset and length; for each additional record its offset and uncompressed length; the pointers to patch; the
 * offsets of SOA serial numbers; and the DNS message. Numbers are big-endian.
 */
public final class Template {

    private static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private static final int HEADER_BYTES = 34;
    private static final int ANSWER_BYTES = 12;
    private static final int ADDITIONAL_BYTES = 6;
    private static final int PATCH_BYTES = 8;
    private static final int NONE = 0xFFFF;

    private final byte[] bytes;

    /** Wraps a cached template. */
    public Template(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the bytes to cache. */
    public byte[] bytes() {
        return bytes;
    }

    private int word(int at) {
        return (short) SHORT.get(bytes, at) & 0xFFFF;
    }

    private int intAt(int at) {
        return (int) INT.get(bytes, at);
    }

    int responseCode() {
        return bytes[0];
    }

    boolean authoritative() {
        return bytes[1] != 0;
    }

    boolean shuffled() {
        return bytes[2] != 0;
    }

    int answers() {
        return word(4);
    }

    int authorities() {
        return word(6);
    }

    int additionals() {
        return word(8);
    }

    int moved() {
        return word(10);
    }

    int serials() {
        return bytes[3];
    }

    /** The length of the whole message. */
    int length() {
        return intAt(12);
    }

    /** The length of the whole message if no name in it were compressed. */
    int uncompressedLength() {
        return intAt(16);
    }

    /** Whether no name in it is compressed. */
    boolean isUncompressed() {
        return length() == uncompressedLength();
    }

    /** The end offset of the question section. */
    int questionEnd() {
        return intAt(20);
    }

    /** The end offset of the answer section. */
    int answersEnd() {
        return intAt(24);
    }

    /** Where the authority section ends in the message. */
    int authorityEnd() {
        return intAt(28);
    }

    private int answerAt(int answer) {
        return HEADER_BYTES + answer * ANSWER_BYTES;
    }

    int answerStart(int answer) {
        return answer == answers() ? answersEnd() : intAt(answerAt(answer));
    }

    int answerLength(int answer) {
        return answerStart(answer + 1) - answerStart(answer);
    }

    /** Returns the number of answers up to the first record after a leading CNAME chain, or 0 without such a record. */
    int chainLength() {
        return word(32);
    }

    private static int chainLength(List<ResourceRecord> answers) {
        int aliases = 0;
        while (aliases < answers.size() && answers.get(aliases).type() == RecordTypes.CNAME) {
            aliases++;
        }
        return aliases == 0 || aliases == answers.size() ? 0 : aliases + 1;
    }

    int answerUncompressedLength(int answer) {
        return word(answerAt(answer) + 4);
    }

    /** Returns the index of an answer's glue record in the additional section, or -1. */
    int glue(int answer) {
        int glue = word(answerAt(answer) + 6);
        return glue == NONE ? -1 : glue;
    }

    /** The offset of the target within an answer. */
    int targetOffset(int answer) {
        return word(answerAt(answer) + 8);
    }

    int targetLength(int answer) {
        return word(answerAt(answer) + 10);
    }

    /** The length of the target's first label, including its length byte. */
    int firstLabel(int answer) {
        return 1 + bytes[targetAt(answer)];
    }

    /** Whether the targets of two answers differ in their first labels at most. */
    boolean sameTail(int answer, int other) {
        int from = targetAt(answer) + firstLabel(answer);
        int otherFrom = targetAt(other) + firstLabel(other);
        return Arrays.equals(
                bytes,
                from,
                targetAt(answer) + targetLength(answer),
                bytes,
                otherFrom,
                targetAt(other) + targetLength(other));
    }

    private int targetAt(int answer) {
        return messageAt() + answerStart(answer) + targetOffset(answer);
    }

    private int additionalAt(int additional) {
        return answerAt(answers()) + additional * ADDITIONAL_BYTES;
    }

    int additionalStart(int additional) {
        return additional == additionals() ? length() : intAt(additionalAt(additional));
    }

    int additionalUncompressedLength(int additional) {
        return word(additionalAt(additional) + 4);
    }

    private int movedAt(int index) {
        return additionalAt(additionals()) + index * PATCH_BYTES;
    }

    /** The offset of a pointer that refers to an answer. */
    int movedPosition(int index) {
        return intAt(movedAt(index));
    }

    int movedAnswer(int index) {
        return word(movedAt(index) + 4);
    }

    int movedOffset(int index) {
        return word(movedAt(index) + 6);
    }

    int serialPosition(int index) {
        return intAt(movedAt(moved()) + index * 4);
    }

    private int messageAt() {
        return movedAt(moved()) + serials() * 4;
    }

    /** Copies bytes of the message. */
    void copy(int from, int to, byte[] target, int offset) {
        System.arraycopy(bytes, messageAt() + from, target, offset, to - from);
    }

    /** Encodes a response. */
    public static Template of(DnsQuestion question, Draft draft, boolean compress) {
        MessageWriter writer = new MessageWriter(compress);
        for (int at = 0; at < QueryParser.HEADER; at += 2) {
            writer.writeShort(0);
        }
        writer.question(question);
        int questionEnd = writer.length();
        List<Integer> serials = new ArrayList<>(0);
        int[] answerStarts = write(draft.answers(), writer, serials);
        int answersEnd = writer.length();
        write(draft.authority(), writer, serials);
        int authorityEnd = writer.length();
        int[] additionalStarts = write(draft.additional(), writer, serials);
        byte[] message = writer.toByteArray();
        List<int[]> moved =
                draft.shuffled() ? moved(message, writer.pointers(), questionEnd, answerStarts, answersEnd) : List.of();

        int tables = HEADER_BYTES
                + answerStarts.length * ANSWER_BYTES
                + additionalStarts.length * ADDITIONAL_BYTES
                + moved.size() * PATCH_BYTES
                + serials.size() * 4;
        byte[] out = new byte[tables + message.length];
        out[0] = (byte) draft.responseCode();
        out[1] = (byte) (draft.authoritative() ? 1 : 0);
        out[2] = (byte) (draft.shuffled() ? 1 : 0);
        out[3] = (byte) serials.size();
        word(out, 4, answerStarts.length);
        word(out, 6, draft.authority().size());
        word(out, 8, additionalStarts.length);
        word(out, 10, moved.size());
        INT.set(out, 12, message.length);
        INT.set(out, 20, questionEnd);
        INT.set(out, 24, answersEnd);
        INT.set(out, 28, authorityEnd);
        word(out, 32, chainLength(draft.answers()));
        int at = HEADER_BYTES;
        int uncompressed = questionEnd;
        Map<DnsName, Integer> glue = glueByName(draft.additional());
        for (int i = 0; i < answerStarts.length; i++) {
            ResourceRecord record = draft.answers().get(i);
            int length = uncompressedLength(record);
            uncompressed += length;
            INT.set(out, at, answerStarts[i]);
            word(out, at + 4, length);
            word(out, at + 6, NONE);
            if (record.data() instanceof Data.Service service) {
                int end = i + 1 < answerStarts.length ? answerStarts[i + 1] : answersEnd;
                word(out, at + 6, glue.getOrDefault(service.target(), NONE));
                word(out, at + 8, end - service.target().length() - answerStarts[i]);
                word(out, at + 10, service.target().length());
            }
            at += ANSWER_BYTES;
        }
        for (ResourceRecord record : draft.authority()) {
            uncompressed += uncompressedLength(record);
        }
        for (int i = 0; i < additionalStarts.length; i++) {
            int length = uncompressedLength(draft.additional().get(i));
            uncompressed += length;
            INT.set(out, at, additionalStarts[i]);
            word(out, at + 4, length);
            at += ADDITIONAL_BYTES;
        }
        INT.set(out, 16, uncompressed);
        for (int[] pointer : moved) {
            INT.set(out, at, pointer[0]);
            word(out, at + 4, pointer[1]);
            word(out, at + 6, pointer[2]);
            at += PATCH_BYTES;
        }
        for (int serial : serials) {
            INT.set(out, at, serial);
            at += 4;
        }
        System.arraycopy(message, 0, out, tables, message.length);
        return new Template(out);
    }

    private static void word(byte[] out, int at, int value) {
        SHORT.set(out, at, (short) value);
    }

    private static int[] write(List<ResourceRecord> records, MessageWriter writer, List<Integer> serials) {
        int[] starts = new int[records.size()];
        for (int i = 0; i < starts.length; i++) {
            starts[i] = writer.length();
            ResourceRecord record = records.get(i);
            writer.record(record);
            if (record.type() == RecordTypes.SOA && record.data() instanceof Data.Authority) {
                serials.add(writer.length() - 20);
            }
        }
        return starts;
    }

    /**
     * Finds the pointers into answers. Each is returned as its position, the answer index and the offset in that
     * answer.
     */
    private static List<int[]> moved(
            byte[] message, int[] pointers, int questionEnd, int[] answerStarts, int answersEnd) {
        List<int[]> moved = new ArrayList<>();
        for (int position : pointers) {
            int target = (message[position] & 0x3F) << 8 | message[position + 1] & 0xFF;
            if (target >= questionEnd && target < answersEnd) {
                int found = Arrays.binarySearch(answerStarts, target);
                int answer = found >= 0 ? found : -found - 2;
                moved.add(new int[] {position, answer, target - answerStarts[answer]});
            }
        }
        return moved;
    }

    /** Returns the position of each name's first address among the additional records. */
    private static Map<DnsName, Integer> glueByName(List<ResourceRecord> additional) {
        Map<DnsName, Integer> glue = new HashMap<>();
        for (int i = 0; i < additional.size(); i++) {
            if (additional.get(i).isAddress()) {
                glue.putIfAbsent(additional.get(i).owner(), i);
            }
        }
        return glue;
    }

    private static int uncompressedLength(ResourceRecord record) {
        return record.owner().length()
                + 10
                + switch (record.data()) {
                    case Data.Address address -> address.bytes().length;
                    case Data.Service service -> 6 + service.target().length();
                    case Data.Pointer pointer -> pointer.name().length();
                    case Data.Authority authority ->
                        authority.server().length() + authority.mailbox().length() + 20;
                    case Data.Opaque opaque -> opaque.bytes().length;
                };
    }

    /** Returns the size of a response's OPT record. */
    static int optLength(Query.@Nullable Edns edns) {
        if (edns == null) {
            return 0;
        }
        byte[] subnet = edns.subnet();
        return 11 + (subnet == null ? 0 : 4 + subnet.length);
    }
}
