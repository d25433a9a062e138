package com.alipay.sofa.jraft.util;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The checksum is stored and sent to other releases, so it must equal JRaft's. */
class CrcUtilTest {

    @Test
    void matchesTheStandardCheckValue() {
        assertThat(CrcUtil.crc64("123456789".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(0x6C40DF5F0B497347L);
    }

    @Test
    void matchesJRaftForEveryLengthAndKindOfBuffer() {
        Random random = new Random(Seed.VALUE);
        for (int length = 0; length < 400; length++) {
            int offset = random.nextInt(1, 20);
            byte[] bytes = new byte[offset + length + 3];
            random.nextBytes(bytes);
            CRC64 original = new CRC64();
            original.update(bytes, offset, length);
            ByteBuffer buffer =
                    ByteBuffer.wrap(bytes).slice(offset - 1, length + 1).position(1);
            ByteBuffer readOnly = buffer.asReadOnlyBuffer();

            assertThat(CrcUtil.crc64(bytes, offset, length))
                    .isEqualTo(original.getValue())
                    .isEqualTo(CrcUtil.crc64(buffer))
                    .isEqualTo(CrcUtil.crc64(readOnly));
            assertThat(buffer.remaining()).isEqualTo(readOnly.remaining()).isEqualTo(length);
        }
    }
}
