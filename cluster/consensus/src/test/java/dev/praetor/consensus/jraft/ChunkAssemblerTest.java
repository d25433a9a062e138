package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.wire.MsgpackException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests the chunking of large entries (ARCHITECTURE.md section 5; wire-rpc.md section 7 describes Consul's approach).
 */
class ChunkAssemblerTest {

    private final ChunkAssembler assembler = new ChunkAssembler();

    private static byte[] largeEntry(int length) {
        byte[] entry = new byte[length];
        new Random(length).nextBytes(entry);
        entry[0] = 2;
        return entry;
    }

    private byte[] add(long term, byte[] chunk) {
        assembler.observeTerm(term);
        return assembler.add(term, ByteBuffer.wrap(chunk));
    }

    @Test
    void reassemblesChunks() {
        for (int length : new int[] {Chunks.MAX_UNCHUNKED_SIZE + 1, 3 << 19, (3 << 19) + 1, 5_000_000}) {
            byte[] entry = largeEntry(length);
            List<byte[]> chunks = Chunks.split(7, entry);
            for (byte[] chunk : chunks.subList(0, chunks.size() - 1)) {
                assertThat(Chunks.isChunk(ByteBuffer.wrap(chunk))).isTrue();
                assertThat(chunk.length).isLessThanOrEqualTo((1 << 19) + Chunks.HEADER);
                assertThat(add(1, chunk)).isNull();
            }
            assertThat(add(1, chunks.getLast())).isEqualTo(entry);
            assertThat(assembler.partial()).isEqualTo(PartialCommand.NONE);
        }
    }

    @Test
    void dropsChunksWhenTheTermChanges() {
        List<byte[]> chunks = Chunks.split(7, largeEntry(2 << 20));
        add(1, chunks.get(0));
        assembler.observeTerm(2);
        assertThat(assembler.partial()).isEqualTo(PartialCommand.NONE);
        for (byte[] chunk : chunks.subList(1, chunks.size())) {
            assertThat(add(2, chunk)).isNull();
        }
    }

    @Test
    void dropsACommandWithAMissingChunk() {
        List<byte[]> broken = Chunks.split(7, largeEntry(2 << 20));
        byte[] entry = largeEntry((2 << 20) + 5);
        add(1, broken.get(0));
        assertThat(add(1, broken.get(2))).isNull();
        assertThat(add(1, broken.get(3))).isNull();
        add(1, broken.get(0));
        byte[] last = null;
        for (byte[] chunk : Chunks.split(8, entry)) {
            last = add(1, chunk);
        }
        assertThat(last).isEqualTo(entry);
    }

    @Test
    void resumesFromASnapshot() {
        byte[] entry = largeEntry(2 << 20);
        List<byte[]> chunks = Chunks.split(7, entry);
        add(3, chunks.get(0));
        add(3, chunks.get(1));
        ChunkAssembler other = new ChunkAssembler();
        other.restore(assembler.partial());
        other.observeTerm(3);
        assertThat(other.add(3, ByteBuffer.wrap(chunks.get(2)))).isNull();
        assertThat(other.add(3, ByteBuffer.wrap(chunks.get(3)))).isEqualTo(entry);
    }

    @Test
    void rejectsACorruptChunk() {
        byte[] chunk = Chunks.split(7, largeEntry(2 << 20)).getFirst();
        assertThatThrownBy(() -> assembler.add(1, ByteBuffer.wrap(chunk, 0, 10)))
                .isInstanceOf(MsgpackException.class);
        chunk[9] = 1;
        assertThatThrownBy(() -> assembler.add(1, ByteBuffer.wrap(chunk))).isInstanceOf(MsgpackException.class);
    }
}
