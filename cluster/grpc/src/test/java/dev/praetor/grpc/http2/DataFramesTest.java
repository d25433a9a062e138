package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // The tests inspect the written bytes instead.
class DataFramesTest {

    private final DataFrames frames = new DataFrames();
    private final EmbeddedChannel channel = new EmbeddedChannel(frames);
    private final List<ChannelFuture> completed = new ArrayList<>();

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void write(int stream, byte[] data) {
        frames.write(stream, data, 0, data.length, completed::add);
    }

    private List<byte[]> sent() {
        List<byte[]> sent = new ArrayList<>();
        for (ByteBuf buffer = channel.readOutbound(); buffer != null; buffer = channel.readOutbound()) {
            byte[] bytes = new byte[buffer.readableBytes()];
            buffer.readBytes(bytes);
            buffer.release();
            sent.add(bytes);
        }
        return sent;
    }

    @Test
    void coalescesSmallFramesUntilFlush() {
        write(3, new byte[] {1, 2});
        write(5, new byte[] {7});
        assertThat(sent()).isEmpty();
        assertThat(completed).isEmpty();
        channel.flush();
        assertThat(sent().stream().map(HexFormat.of()::formatHex))
                .containsExactly(
                        "000002" + "00" + "00" + "00000003" + "0102" + "000001" + "00" + "00" + "00000005" + "07");
        assertThat(completed).hasSize(2).allMatch(ChannelFuture::isSuccess);
    }

    @Test
    void writesSliceOfArray() {
        frames.write(1, new byte[] {1, 2, 3, 4}, 1, 2, null);
        channel.flush();
        assertThat(HexFormat.of().formatHex(sent().getFirst())).isEqualTo("0000020000000000010203");
    }

    @Test
    void preservesOrderWithOtherFrames() {
        write(1, new byte[] {1});
        channel.write(Unpooled.copiedBuffer("headers", StandardCharsets.US_ASCII));
        write(1, new byte[] {2});
        channel.flush();
        List<byte[]> sent = sent();
        assertThat(sent).hasSize(3);
        assertThat(sent.get(0)).endsWith(1);
        assertThat(sent.get(1)).asString(StandardCharsets.US_ASCII).isEqualTo("headers");
        assertThat(sent.get(2)).endsWith(2);
    }

    @Test
    void writesAllBytesOfMixedSizeFrames() {
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int length :
                new int[] {16_384, 3_000, 3_000, 4_096, 4_097, 3_000, 3_000, 3_000, 3_000, 3_000, 3_000, 3_000}) {
            byte[] data = new byte[length];
            Arrays.fill(data, (byte) length);
            expected.writeBytes(HexFormat.of().parseHex("%06x00000000000b".formatted(length)));
            expected.writeBytes(data);
            write(11, data);
        }
        channel.flush();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        sent().forEach(all::writeBytes);
        assertThat(all.toByteArray()).isEqualTo(expected.toByteArray());
        assertThat(completed).hasSize(12).allMatch(ChannelFuture::isSuccess);
    }

    @Test
    void pendingFrameFailsOnClose() {
        write(1, new byte[] {1});
        channel.close();
        assertThat(completed)
                .singleElement()
                .extracting(ChannelFuture::cause)
                .isInstanceOf(ClosedChannelException.class);
    }
}
