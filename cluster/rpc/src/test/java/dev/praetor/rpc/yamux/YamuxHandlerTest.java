package dev.praetor.rpc.yamux;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class YamuxHandlerTest {

    private final EventLog log = new EventLog();
    private final YamuxHandler handler = new YamuxHandler(false, YamuxSettings.DEFAULT, log);

    @Test
    void reportsEofWhenThePeerClosesBeforeAReply() {
        EmbeddedChannel channel = new EmbeddedChannel(handler) {
            @Override
            protected void doWrite(ChannelOutboundBuffer output) throws IOException {
                throw new IOException("Broken pipe");
            }
        };

        channel.writeInbound(Unpooled.buffer()
                .writeByte(Frames.VERSION)
                .writeByte(Frames.PING)
                .writeShort(Frames.SYN)
                .writeInt(0)
                .writeInt(1));

        assertThat(log.drain()).containsExactly("ended EOF");
    }

    @Test
    void endsTheSessionWhenThePeerDoesNotReadReplies() {
        EmbeddedChannel channel = new EmbeddedChannel(handler) {
            @Override
            protected void doWrite(ChannelOutboundBuffer output) {
                // The socket's buffer is full.
            }
        };

        byte[] replies = new byte[9 << 20];
        handler.payload(replies, 0, replies.length);
        channel.runPendingTasks();

        assertThat(log.drain()).containsExactly("ended peer is not reading");
    }
}
