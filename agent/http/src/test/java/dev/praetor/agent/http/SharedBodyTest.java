package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharedBodyTest {
    private static final UnpooledByteBufAllocator ALLOCATOR = UnpooledByteBufAllocator.DEFAULT;

    private final SharedBody shared = new SharedBody();

    @Test
    void copiesABodyOnceOnItsSecondUse() {
        byte[] body = body(200_000);
        assertThat(shared.of(body, ALLOCATOR)).isNull();
        ByteBuf copy = shared.of(body, ALLOCATOR);
        assertThat(copy).isNotNull().isSameAs(shared.of(body, ALLOCATOR));
        assertThat(ByteBufUtil.getBytes(copy)).isEqualTo(body);
        assertThat(shared.of(body.clone(), ALLOCATOR)).isNull();
        assertThat(copy.refCnt()).isZero();
    }

    @Test
    void doesNotShareAVeryLargeBody() {
        byte[] body = body(SharedBody.MAX_BYTES + 1);
        shared.of(body, ALLOCATOR);
        assertThat(shared.of(body, ALLOCATOR)).isNull();
    }

    @Test
    void keepsAReplacedBufferUntilItsWritesFinish() {
        byte[] body = body(200_000);
        shared.of(body, ALLOCATOR);
        ByteBuf copy = shared.of(body, ALLOCATOR);
        EmbeddedChannel channel = new EmbeddedChannel();
        assertThat(new BodySender(body, copy).send(channel)).isTrue();
        shared.of(body(100_000), ALLOCATOR);
        channel.flush();
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        for (ByteBuf chunk = channel.readOutbound(); chunk != null; chunk = channel.readOutbound()) {
            received.writeBytes(ByteBufUtil.getBytes(chunk));
            chunk.release();
        }
        assertThat(received.toByteArray()).isEqualTo(body);
        assertThat(copy.refCnt()).isZero();
        channel.finishAndReleaseAll();
    }

    private static byte[] body(int length) {
        byte[] body = new byte[length];
        new Random(length).nextBytes(body);
        return body;
    }
}
