package dev.praetor.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.build.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageReaderTest {

    private static final int RECORD = 16_384;

    private final long seed = Seed.VALUE;
    private final HeapPool budget = HeapPool.of(HeapShare.RPC_INPUT, 100_000);

    @Test
    void reassemblesRandomlyFragmentedMessages() throws Exception {
        System.err.println("MessageReaderTest seed " + seed);
        Random random = new Random(seed);
        for (int run = 0; run < 300; run++) {
            List<byte[]> bodies = new ArrayList<>();
            ByteBuf stream = Unpooled.buffer();
            for (int index = 0; index < 20; index++) {
                byte[] body = new byte[random.nextInt(random.nextInt(5) == 0 ? 5000 : 50)];
                random.nextBytes(body);
                bodies.add(body);
                stream.writeByte(0x91).writeByte(index);
                stream.writeByte(0xdb).writeInt(body.length).writeBytes(body);
            }
            MessageReader reader = new MessageReader(10_000, budget);
            int seen = 0;
            int at = 0;
            while (at < stream.readableBytes()) {
                int to = Math.min(stream.readableBytes(), at + 1 + random.nextInt(3000));
                while (at < to) {
                    at = reader.read(stream, at, to);
                    if (reader.isComplete()) {
                        assertThat(reader.header()).containsExactly(0x91, seen);
                        assertThat(reader.body())
                                .hasSize(bodies.get(seen).length + 5)
                                .endsWith(bodies.get(seen));
                        reader.next();
                        seen++;
                    }
                }
            }
            assertThat(seen).isEqualTo(20);
            assertThat(stream.refCnt()).isOne();
            assertThat(budget.reserved()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 1.1", "5, 1.1", "40, 1.1", "220, 1.8"})
    void allocatesLittleMoreThanTheMessage(int records, double factor) throws Exception {
        ByteBuf[] input = records(records);
        MessageReader reader = new MessageReader(1 << 30, HeapPool.of(HeapShare.RPC_REPLIES));
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long allocated = 0;
        // The first round loads classes.
        for (int round = 0; round < 2; round++) {
            reader.next();
            long before = threads.getCurrentThreadAllocatedBytes();
            for (ByteBuf record : input) {
                reader.read(record, 0, RECORD);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertThat(reader.body()).hasSize(records * RECORD - 1);
        assertThat(allocated).isLessThan((long) (factor * records * RECORD));
    }

    @Test
    void retainsAtMostAMebibyteOfNetworkBuffersUntilItIsReleased() throws Exception {
        ByteBuf[] input = records(100);
        MessageReader reader = new MessageReader(1 << 30, HeapPool.of(HeapShare.RPC_REPLIES));
        for (int index = 0; index < 99; index++) {
            reader.read(input[index], 0, RECORD / 2);
        }
        assertThat(input).filteredOn(record -> record.refCnt() > 1).hasSize(64);

        reader.release();
        assertThat(input).allMatch(record -> record.refCnt() == 1);
    }

    /** Returns one message, in fragments of the size of a TLS record. */
    private static ByteBuf[] records(int count) {
        ByteBuf[] records = new ByteBuf[count];
        Arrays.setAll(records, _ -> Unpooled.wrappedBuffer(new byte[RECORD]));
        records[0].setShort(0, 0x80db).setInt(2, count * RECORD - 6);
        return records;
    }

    @Test
    void doesNotAllocateForDeclaredLength() throws Exception {
        MessageReader reader = new MessageReader(1 << 30, budget);
        byte[] start = HexFormat.of().parseHex("80db10000000");
        reader.read(Unpooled.wrappedBuffer(start), 0, start.length);

        assertThat(budget.reserved()).isLessThan(2000);
        reader.release();
        assertThat(budget.reserved()).isZero();
    }

    @Test
    void rejectsOversizedMessageBeforeItArrives() {
        assertRejected(1000, "80db000003e8", "message exceeds the limit of 1000 bytes");
        assertRejected(1000, "ddffffffff", "message exceeds the limit of 1000 bytes");
        assertRejected(8, "80a9616161616161616161", "message exceeds the limit of 8 bytes");
    }

    @Test
    void enforcesSharedHeapPool() {
        HeapPool small = HeapPool.of(HeapShare.RPC_INPUT, 10);
        byte[] start = HexFormat.of().parseHex("80db10000000");
        MessageReader reader = new MessageReader(1 << 30, small);

        assertThatThrownBy(() -> reader.read(Unpooled.wrappedBuffer(start), 0, start.length))
                .hasMessage("incomplete messages exceed their memory limit of 10 bytes");
        assertThat(small.reserved()).isZero();
    }

    private void assertRejected(int limit, String hex, String message) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        MessageReader reader = new MessageReader(limit, budget);
        assertThatThrownBy(() -> reader.read(Unpooled.wrappedBuffer(bytes), 0, bytes.length))
                .isInstanceOf(UndecodableException.class)
                .hasMessage(message);
    }
}
