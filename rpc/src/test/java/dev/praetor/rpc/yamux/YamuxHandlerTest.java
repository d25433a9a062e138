package dev.praetor.rpc.yamux;

import static org.assertj.core.api.Assertions.assertThat;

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

        handler.header(Frames.PING, Frames.ACK, 0, 1);
        channel.runPendingTasks();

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
