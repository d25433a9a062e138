package dev.praetor.model.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestCodec;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Decoding stops at the budget, whichever kind of value uses the memory. */
class DecodeBudgetTest {

    private static final long LIMIT = 1 << 20;
    private static final int MANY = 50_000;

    private static RegisterRequest json(String text, DecodeBudget budget) {
        return JsonReader.decode(
                text.getBytes(StandardCharsets.UTF_8),
                RegisterRequestCodec.INSTANCE,
                JsonMode.LENIENT,
                RegisterRequestCodec.ZERO,
                budget);
    }

    private static String repeated(String element, int count) {
        return String.join(",", Collections.nCopies(count, element));
    }

    static Stream<String> expandingBodies() {
        return Stream.of(
                "{\"Checks\":[" + repeated("{}", 2_000) + "]}",
                "{\"Checks\":[" + repeated("null", 2_000) + "]}",
                "{\"Service\":{\"Tags\":[" + repeated("\"\"", MANY) + "]}}",
                "{\"Service\":{\"Proxy\":{\"Config\":{\"a\":[" + repeated("[]", MANY) + "]}}}}",
                "{\"Service\":{\"Proxy\":{\"Config\":{\"a\":[" + repeated("{}", MANY) + "]}}}}",
                "{\"Service\":{\"Proxy\":{\"Config\":{\"a\":[" + repeated("true", MANY) + "]}}}}",
                "{\"NodeMeta\":{"
                        + IntStream.range(0, MANY)
                                .mapToObj(key -> "\"" + key + "\":\"\"")
                                .collect(Collectors.joining(","))
                        + "}}",
                "{\"Node\":\"" + "n".repeat(300_000) + "\"}");
    }

    @ParameterizedTest(name = "body {index}")
    @MethodSource("expandingBodies")
    void rejectsJsonOverTheBudget(String body) {
        assertThatThrownBy(() -> json(body, DecodeBudget.of(LIMIT)))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessageContaining("limit of 1048576 bytes");
    }

    /** Log entries and snapshots are decoded without a budget. */
    @ParameterizedTest(name = "body {index}")
    @MethodSource("expandingBodies")
    void rejectsMsgpackOnlyWithABudget(String body) {
        RegisterRequest request = json(body, DecodeBudget.unlimited());
        byte[] encoded = MsgpackWriter.encode(request, RegisterRequestCodec.INSTANCE);

        assertThat(MsgpackReader.decode(encoded, RegisterRequestCodec.INSTANCE)).isEqualTo(request);
        assertThatThrownBy(() ->
                        RegisterRequestCodec.INSTANCE.readMsgpack(new MsgpackReader(encoded, DecodeBudget.of(LIMIT))))
                .isInstanceOf(MemoryLimitException.class);
    }

    @Test
    void nestedMessagesShareTheBudget() {
        MsgpackWriter out = new MsgpackWriter();
        out.nested(inner -> inner.list(Collections.nCopies(MANY, ""), Codecs.STRING));
        MsgpackReader nested = new MsgpackReader(out.toByteArray(), DecodeBudget.of(LIMIT)).nested();

        assertThatThrownBy(() -> nested.list(Codecs.STRING)).isInstanceOf(MemoryLimitException.class);
    }

    /** An earlier release accepted requests 1,024 levels deep, and a log entry may wrap them further. */
    @Test
    void requestsMayNestLessDeeplyThanLogEntriesAndResponses() {
        assertThat(new MsgpackReader(nestedLists(1_000), DecodeBudget.forRequest()).any())
                .isNotNull();
        assertThatThrownBy(new MsgpackReader(nestedLists(1_001), DecodeBudget.forRequest())::any)
                .hasMessageContaining("exceeded max depth");

        assertThat(new MsgpackReader(nestedLists(1_050)).any()).isNotNull();
        assertThat(new MsgpackReader(nestedLists(1_050), DecodeBudget.forResponse()).any())
                .isNotNull();
    }

    private static byte[] nestedLists(int depth) {
        byte[] encoded = new byte[depth + 1];
        Arrays.fill(encoded, 0, depth, (byte) 0x91);
        return encoded;
    }

    @Test
    void theSmallestRequestLimitAdmitsThousandsOfChecks() {
        String check = "{\"CheckID\":\"service:web-1234\",\"Name\":\"Web health\",\"Status\":\"passing\"}";

        assertThat(json("{\"Checks\":[" + repeated(check, 4_000) + "]}", DecodeBudget.of(8 << 20))
                        .checks())
                .hasSize(4_000);
    }

    @Test
    void reservesSharedMemoryOnlyForLargeRequests() {
        AtomicLong reserved = new AtomicLong();
        json("{\"Node\":\"n\"}", DecodeBudget.forRequest(reserved::addAndGet));
        assertThat(reserved).hasValue(0);

        DecodeBudget budget = DecodeBudget.forRequest(reserved::addAndGet);
        json("{\"Checks\":[" + repeated("{}", 1_000) + "]}", budget);
        assertThat(reserved.get()).isPositive().isBetween(budget.spent() - 64 * 1024, budget.spent());
    }

    @Test
    void looseDecodingReportsABoundedNumberOfErrors() {
        Map<String, Object> tree = Map.of("Checks", Collections.nCopies(MANY, 1.0));

        assertThatThrownBy(() -> LooseReader.read(tree, RegisterRequestCodec.INSTANCE))
                .hasMessageStartingWith("100 error(s) decoding:");
    }
}
