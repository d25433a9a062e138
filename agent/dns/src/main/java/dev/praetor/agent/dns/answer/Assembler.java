package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.Flags;
import dev.praetor.agent.dns.message.MessageWriter;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.QueryParser;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResponseCodes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Builds the response to one query from a template. Shuffles and truncates the records, and adds the query's header,
 * question and OPT record. Not thread-safe; the output buffer is reused.
 */
public final class Assembler {

    /** The maximum DNS message size. */
    public static final int MAX_BYTES = 65535;

    private static final int SPARE_BYTES = 8;
    private static final int ADDRESS_HEAD = 10;

    private final RandomGenerator random;
    private byte[] out = new byte[4096];
    private int[] order = new int[64];
    private int[] starts = new int[64];

    /** The glue records already added to the response. */
    private final BitSet addedGlue = new BitSet();

    public Assembler(RandomGenerator random) {
        this.random = random;
    }

    /** Returns the buffer, which starts with the last assembled message. */
    public byte[] bytes() {
        return out;
    }

    /** The response options for a query. */
    public record ResponseOptions(Limits limits, boolean truncationFlag, boolean recursionAvailable, int serial) {}

    /**
     * Writes a response.
     *
     * @return its length; 0 if it exceeds the maximum size; -1 if a compression pointer is out of range, in which case
     *     the caller must encode the records in their final order
     */
    public int assemble(Template template, Query query, ResponseOptions options) {
        Limits limits = options.limits();
        int total = template.answers();
        boolean limited = template.shuffled() && limits.addressLimit() > 0 && limits.addressLimit() < total;
        int expected = limited ? limits.addressLimit() : total;
        arrange(template, total, Math.min(expected, limits.answers()));
        // Consul omits the OPT record only from REFUSED responses.
        Query.Edns edns = template.responseCode() == ResponseCodes.REFUSED ? null : query.edns();
        int opt = Template.optLength(edns);
        int length = template.length() + opt;
        for (int i = expected; i < total; i++) {
            length -= template.answerLength(order[i]);
        }
        boolean fits = length <= limits.bytes() - (expected <= 1 ? 0 : SPARE_BYTES);
        if (expected <= answerLimit(template, limits) && fits) {
            return length > MAX_BYTES ? 0 : writeComplete(template, query, edns, options, expected, length);
        }
        return truncate(template, query, options, expected, opt);
    }

    /**
     * Returns the maximum number of answer records. It covers a CNAME chain and its first address, because a stub resolver
     * does not follow a chain that ends early.
     */
    private static int answerLimit(Template template, Limits limits) {
        return limits.answers() == 0 ? 0 : Math.max(limits.answers(), template.chainLength());
    }

    /** Chooses the order of the answer records. */
    private void arrange(Template template, int total, int expected) {
        if (order.length < total) {
            order = new int[total];
            starts = new int[total];
        }
        for (int i = 0; i < total; i++) {
            order[i] = i;
        }
        if (!template.shuffled()) {
            return;
        }
        for (int i = 0; i < Math.min(expected, total - 1); i++) {
            int other = i + random.nextInt(total - i);
            int swapped = order[i];
            order[i] = order[other];
            order[other] = swapped;
        }
    }

    private int writeComplete(
            Template template,
            Query query,
            Query.@Nullable Edns edns,
            ResponseOptions options,
            int expected,
            int length) {
        ensureCapacity(length);
        int end = writeAnswers(template, query, expected);
        int shift = end - template.answersEnd();
        template.copy(template.answersEnd(), template.length(), out, end);
        end += template.length() - template.answersEnd();
        for (int i = 0; i < template.moved(); i++) {
            int target = starts[template.movedAnswer(i)] + template.movedOffset(i);
            if (target >= MessageWriter.MAX_POINTER_OFFSET) {
                return -1;
            }
            putShort(template.movedPosition(i) + shift, 0xC000 | target);
        }
        for (int i = 0; i < template.serials(); i++) {
            int position = template.serialPosition(i);
            putInt(position < template.answersEnd() ? position : position + shift, options.serial());
        }
        if (edns != null) {
            end = writeOpt(edns, end);
        }
        writeHeader(template, query, options, 0);
        putShort(6, expected);
        putShort(8, template.authorities());
        putShort(10, template.additionals() + (edns == null ? 0 : 1));
        return end;
    }

    private int truncate(Template template, Query query, ResponseOptions options, int expected, int opt) {
        Limits limits = options.limits();
        int retained = Math.min(expected, answerLimit(template, limits));
        boolean uncompressed = limits.uncompressed() && retained < expected;
        int length = template.questionEnd() + template.authorityEnd() - template.answersEnd();
        int start = template.questionEnd();
        int fitting = 0;
        int glue = 0;
        addedGlue.clear();
        while (fitting < retained) {
            int answer = order[fitting];
            boolean added = addsGlue(template, answer);
            int addedBytes = uncompressed
                    ? template.answerUncompressedLength(answer)
                            + (added ? template.additionalUncompressedLength(template.glue(answer)) : 0)
                    : template.answerLength(answer) + (added ? glueLength(template, answer, start) : 0);
            if (fitting > 0
                    ? length + addedBytes > limits.bytes() - SPARE_BYTES
                    : !fitsAlone(template, answer, length, limits)) {
                break;
            }
            length += addedBytes;
            start += template.answerLength(answer);
            fitting++;
        }
        ensureCapacity(length + opt + 64);
        int end = writeAnswers(template, query, fitting);
        template.copy(template.answersEnd(), template.authorityEnd(), out, end);
        end += template.authorityEnd() - template.answersEnd();
        addedGlue.clear();
        for (int i = 0; i < fitting; i++) {
            int answer = order[i];
            if (addsGlue(template, answer)) {
                end = glue(template, answer, end);
                glue++;
            }
        }
        boolean brokenChain = fitting < Math.min(retained, template.chainLength());
        boolean truncated =
                brokenChain || (fitting == 0 && retained > 0) || (options.truncationFlag() && fitting < expected);
        writeHeader(template, query, options, truncated ? Flags.TRUNCATED : 0);
        putShort(6, fitting);
        putShort(8, template.authorities());
        putShort(10, glue);
        return end;
    }

    private boolean fitsAlone(Template template, int answer, int length, Limits limits) {
        int glue = template.glue(answer) < 0 ? 0 : glueLength(template, answer, template.questionEnd());
        return length + template.answerLength(answer) + glue <= limits.bytes();
    }

    /** Returns whether an answer's target has a glue record that has not been added yet, and marks it as added. */
    private boolean addsGlue(Template template, int answer) {
        int glue = template.glue(answer);
        if (glue < 0 || addedGlue.get(glue)) {
            return false;
        }
        addedGlue.set(glue);
        return true;
    }

    /** Returns the size of the record that {@link #glue} writes for an answer starting at the given offset. */
    private int glueLength(Template template, int answer, int start) {
        int data = addressLength(template, answer);
        if (template.isUncompressed()) {
            return template.targetLength(answer) + data;
        }
        if (start + template.targetOffset(answer) < MessageWriter.MAX_POINTER_OFFSET) {
            return 2 + data;
        }
        return data + (sharesTail(template, answer) ? template.firstLabel(answer) + 2 : template.targetLength(answer));
    }

    /** Returns whether an answer's target differs from the first answer's target only in its first label. */
    private boolean sharesTail(Template template, int answer) {
        return template.glue(order[0]) >= 0 && template.sameTail(answer, order[0]);
    }

    /** Writes the question and the first {@code count} answers, and records their offsets. */
    private int writeAnswers(Template template, Query query, int count) {
        template.copy(QueryParser.HEADER, template.questionEnd(), out, QueryParser.HEADER);
        DnsQuestion question = query.question();
        putShort(template.questionEnd() - 4, question.type());
        putShort(template.questionEnd() - 2, question.recordClass());
        int end = template.questionEnd();
        for (int i = 0; i < count; i++) {
            int answer = order[i];
            int start = template.answerStart(answer);
            starts[answer] = end;
            template.copy(start, start + template.answerLength(answer), out, end);
            end += template.answerLength(answer);
        }
        return end;
    }

    /**
     * Writes an answer's glue record. Where possible, its name points to the target or to the same suffix in the first
     * answer.
     */
    private int glue(Template template, int answer, int offset) {
        int next = template.additionalStart(template.glue(answer) + 1);
        int head = next - addressLength(template, answer);
        int target = starts[answer] + template.targetOffset(answer);
        boolean literal = template.isUncompressed();
        int end = offset;
        ensureCapacity(offset + template.targetLength(answer) + 64);
        if (!literal && target < MessageWriter.MAX_POINTER_OFFSET) {
            putShort(end, 0xC000 | target);
            end += 2;
        } else if (!literal && sharesTail(template, answer)) {
            int label = template.firstLabel(answer);
            System.arraycopy(out, target, out, end, label);
            int first = order[0];
            putShort(end + label, 0xC000 | starts[first] + template.targetOffset(first) + template.firstLabel(first));
            end += label + 2;
        } else {
            System.arraycopy(out, target, out, end, template.targetLength(answer));
            end += template.targetLength(answer);
        }
        template.copy(head, next, out, end);
        return end + next - head;
    }

    /** Returns the size of an answer's glue record, excluding its name. */
    private static int addressLength(Template template, int answer) {
        boolean version4 = template.additionalUncompressedLength(template.glue(answer))
                == template.targetLength(answer) + ADDRESS_HEAD + 4;
        return ADDRESS_HEAD + (version4 ? 4 : 16);
    }

    private int writeOpt(Query.Edns edns, int offset) {
        byte[] subnet = edns.subnet();
        out[offset] = 0;
        putShort(offset + 1, RecordTypes.OPT);
        putShort(offset + 3, edns.udpSize());
        putInt(offset + 5, 0);
        putShort(offset + 9, subnet == null ? 0 : 4 + subnet.length);
        if (subnet == null) {
            return offset + 11;
        }
        putShort(offset + 11, 8);
        putShort(offset + 13, subnet.length);
        System.arraycopy(subnet, 0, out, offset + 15, subnet.length);
        return offset + 15 + subnet.length;
    }

    private void writeHeader(Template template, Query query, ResponseOptions options, int truncated) {
        putShort(0, query.id());
        boolean notify = query.opcode() == Query.OPCODE_NOTIFY;
        int echoed = query.flags() & (Flags.OPCODE | (notify ? 0 : Flags.RECURSION_DESIRED | Flags.CHECKING_DISABLED));
        putShort(
                2,
                Flags.RESPONSE
                        | echoed
                        | truncated
                        | (template.authoritative() ? Flags.AUTHORITATIVE : 0)
                        | (options.recursionAvailable() ? Flags.RECURSION_AVAILABLE : 0)
                        | template.responseCode());
        putShort(4, 1);
    }

    /** Writes an error response: the header, and the question if it was parsed. */
    public int writeError(QueryParser.Refused refused) {
        putShort(0, refused.id());
        int echoed = refused.flags() & (0xFFFF ^ (Flags.AUTHORITATIVE | Flags.RESERVED | Flags.RESPONSE_CODE));
        putShort(2, Flags.RESPONSE | echoed | refused.responseCode());
        Arrays.fill(out, 4, QueryParser.HEADER, (byte) 0);
        DnsQuestion question = refused.question();
        if (question == null) {
            return QueryParser.HEADER;
        }
        putShort(4, 1);
        MessageWriter writer = new MessageWriter(false);
        writer.question(question);
        byte[] bytes = writer.toByteArray();
        System.arraycopy(bytes, 0, out, QueryParser.HEADER, bytes.length);
        return QueryParser.HEADER + bytes.length;
    }

    private void ensureCapacity(int length) {
        if (length > out.length) {
            out = Arrays.copyOf(out, Math.max(length, 2 * out.length));
        }
    }

    private void putShort(int offset, int value) {
        out[offset] = (byte) (value >> 8);
        out[offset + 1] = (byte) value;
    }

    private void putInt(int offset, int value) {
        putShort(offset, value >>> 16);
        putShort(offset + 2, value);
    }
}
