package dev.praetor.migration.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.model.wire.MsgpackWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RaftCodecFuzzTest {
    private static final byte[] NO_ERROR = {(byte) 0xa0};

    static byte[] body(long term) {
        MsgpackWriter out = new MsgpackWriter();
        out.mapHeader(4);
        out.key("Addr");
        out.string("127.0.0.1:8300");
        out.key("LastLog");
        out.uint64(1L << 40);
        out.key("Success");
        out.bool(true);
        out.key("Term");
        out.uint64(term);
        return out.toByteArray();
    }

    @Test
    void rejectsATermThatWouldOverflow() {
        assertThatThrownBy(() -> RaftCodec.decode(NO_ERROR, body(-1)))
                .hasMessage("invalid response: Term 18446744073709551615 is out of range");
    }

    @Test
    void rejectsDeepNesting() {
        byte[] nested = new byte[RaftConnection.MAX_RESPONSE_BYTES];
        Arrays.fill(nested, (byte) 0x91);
        nested[0] = (byte) 0x81;
        nested[1] = (byte) 0xa0;

        assertThatThrownBy(() -> RaftCodec.decode(NO_ERROR, nested)).isInstanceOf(IOException.class);
    }

    @Test
    void damagedResponsesDecodeOrFailCleanly() {
        Random random = new Random(Seed.VALUE);
        int rounds = 20_000;
        int rejected = 0;
        for (int round = 0; round < rounds; round++) {
            byte[] error = random.nextInt(8) == 0 ? damage(NO_ERROR, random) : NO_ERROR;
            try {
                RaftResponse response = RaftCodec.decode(error, damage(body(1L << 40), random));
                assertThat(Math.min(response.term(), response.lastLog())).isNotNegative();
            } catch (IOException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isStrictlyBetween(0, rounds);
    }

    private static byte[] damage(byte[] valid, Random random) {
        byte[] bytes = Arrays.copyOf(valid, random.nextBoolean() ? valid.length : 1 + random.nextInt(80));
        for (int count = random.nextInt(4); count >= 0; count--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
