package dev.praetor.rpc.yamux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.time.ManualClock;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests each rule of the yamux protocol (wire-rpc.md section 2). */
class SessionTest {

    private static final byte[] EMPTY = {};

    private final ManualClock clock = new ManualClock();
    private final FrameLog out = new FrameLog();
    private final EventLog events = new EventLog();
    private final Session dialer = new Session(true, YamuxSettings.DEFAULT, out, events, clock::nanoTime);
    private final Session acceptor = new Session(false, YamuxSettings.DEFAULT, out, events, clock::nanoTime);

    private static ByteBuf frame(int type, int flags, int stream, int length) {
        ByteBuf bytes = Unpooled.buffer();
        bytes.writeByte(0).writeByte(type).writeShort(flags).writeInt(stream).writeInt(length);
        return bytes;
    }

    private static ByteBuf data(int stream, int flags, byte[] payload) {
        return frame(Frames.DATA, flags, stream, payload.length).writeBytes(payload);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Stream openStream() {
        Stream stream = dialer.open(events.handler(1));
        dialer.receive(frame(Frames.WINDOW_UPDATE, Frames.ACK, stream.id(), 0));
        out.drain();
        events.drain();
        return stream;
    }

    private Stream acceptStream() {
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 1, 0));
        out.drain();
        events.drain();
        return events.accepted.getFirst();
    }

    @Test
    void dialerOpensOddStreamsAndSendsBeforeTheAcknowledgement() {
        Stream first = dialer.open(events.handler(1));
        first.write(bytes("he"), bytes("llo"));
        dialer.open(events.handler(3));

        assertThat(out.frames).containsExactly("window SYN 1 0", "data 1 5", "window SYN 3 0");
        assertThat(out.bytes.toString(24, 5, StandardCharsets.US_ASCII)).isEqualTo("hello");
    }

    @Test
    void acceptorOpensEvenStreams() {
        assertThat(acceptor.open(events.handler(2)).id()).isEqualTo(2);
        assertThat(acceptor.open(events.handler(4)).id()).isEqualTo(4);
    }

    @Test
    void acknowledgesInboundStream() {
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 1, 0));

        assertThat(out.drain()).containsExactly("window ACK 1 0");
        assertThat(events.drain()).containsExactly("1 accepted");
    }

    @Test
    void acceptsSynAndFinOnDataFrames() {
        acceptor.receive(data(1, Frames.SYN | Frames.FIN, bytes("hi")));

        assertThat(events.drain()).containsExactly("1 accepted", "1 data hi", "1 finished");
    }

    @Test
    void synMayRaiseTheInitialWindow() {
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 1, 1000));
        Stream stream = events.accepted.getFirst();

        stream.write(new byte[Frames.INITIAL_WINDOW + 1000], EMPTY);

        assertThat(stream.pending()).isZero();
    }

    @Test
    void stopsAtTheWindowAndResumesAfterAnUpdate() {
        Stream stream = openStream();
        stream.write(new byte[Frames.INITIAL_WINDOW], new byte[10]);

        assertThat(out.drain()).containsExactly("data 1 65536", "data 1 65536", "data 1 65536", "data 1 65536");
        assertThat(stream.pending()).isEqualTo(10);

        dialer.receive(frame(Frames.WINDOW_UPDATE, 0, 1, 4));
        dialer.receive(frame(Frames.WINDOW_UPDATE, 0, 1, 100));

        assertThat(out.drain()).containsExactly("data 1 4", "data 1 6");
        assertThat(events.drain()).containsExactly("1 drained");
    }

    @Test
    void sendsWindowUpdateAfterHalfTheWindowIsConsumed() {
        Stream stream = acceptStream();
        stream.consumed(Frames.INITIAL_WINDOW / 2 - 1);
        assertThat(out.drain()).isEmpty();

        stream.consumed(1);

        assertThat(out.drain()).containsExactly("window 1 131072");
    }

    @Test
    void endsSessionWhenPeerExceedsTheWindow() {
        acceptStream();
        events.consumes = false;
        acceptor.receive(data(1, 0, new byte[Frames.INITIAL_WINDOW]));
        events.drain();

        acceptor.receive(data(1, 0, new byte[1]));

        assertThat(out.drain()).containsExactly("away 0 1");
        assertThat(events.drain()).containsExactly("1 broken recv window exceeded", "ended recv window exceeded");
    }

    @Test
    void skipsDataForUnknownStream() {
        acceptor.receive(data(1, 0, bytes("lost")));
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 3, 0));

        assertThat(events.drain()).containsExactly("3 accepted");
    }

    @Test
    void streamEndsWhenBothSidesClosed() {
        Stream stream = openStream();
        stream.close();
        assertThat(out.drain()).containsExactly("window FIN 1 0");
        assertThat(dialer.streams()).isOne();

        dialer.receive(frame(Frames.WINDOW_UPDATE, Frames.FIN, 1, 0));

        assertThat(dialer.streams()).isZero();
        assertThat(events.drain()).isEmpty();
    }

    @Test
    void canWriteAfterPeerSendsFin() {
        Stream stream = acceptStream();
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.FIN, 1, 0));
        stream.write(bytes("late"), EMPTY);
        stream.close();

        assertThat(out.drain()).containsExactly("data 1 4", "window FIN 1 0");
        assertThat(acceptor.streams()).isZero();
    }

    @Test
    void closeSendsQueuedDataFirst() {
        Stream stream = openStream();
        stream.write(new byte[Frames.INITIAL_WINDOW + 1], EMPTY);
        out.drain();
        stream.close();
        assertThat(out.drain()).isEmpty();

        dialer.receive(frame(Frames.WINDOW_UPDATE, 0, 1, 1));

        assertThat(out.drain()).containsExactly("data 1 1", "window FIN 1 0");
    }

    @Test
    void closedStreamKeepsSendingWindowUpdates() {
        Stream stream = openStream();
        stream.close();
        out.drain();

        dialer.receive(data(1, 0, new byte[Frames.INITIAL_WINDOW / 2]));

        assertThat(out.drain()).containsExactly("window 1 131072");
        assertThat(events.drain()).isEmpty();
    }

    @Test
    void resetByPeerEndsStream() {
        Stream stream = openStream();
        dialer.receive(frame(Frames.WINDOW_UPDATE, Frames.RST, 1, 0));

        assertThat(events.drain()).containsExactly("1 broken connection reset");
        stream.write(bytes("x"), EMPTY);
        assertThat(out.drain()).isEmpty();
        assertThat(dialer.streams()).isZero();
    }

    @Test
    void resetSendsRst() {
        openStream().reset();

        assertThat(out.drain()).containsExactly("window RST 1 0");
        assertThat(dialer.streams()).isZero();
    }

    @Test
    void closedStreamIsResetAfterFiveMinutes() {
        openStream().close();
        out.drain();
        advance(Duration.ofMinutes(5).plusSeconds(5));

        assertThat(out.drain()).contains("window RST 1 0");
        assertThat(dialer.streams()).isZero();
    }

    @Test
    void streamThatIsNotAcknowledgedEndsSessionAfter75Seconds() {
        dialer.open(events.handler(1));
        advance(Duration.ofSeconds(74));
        assertThat(dialer.isEnded()).isFalse();
        advance(Duration.ofSeconds(7));

        assertThat(dialer.isEnded()).isTrue();
    }

    @Test
    void resetsStreamThatGetsNoWindowUpdate() {
        Stream stream = openStream();
        stream.write(new byte[Frames.INITIAL_WINDOW + 1], EMPTY);
        advance(Duration.ofSeconds(36));

        assertThat(events.drain()).contains("1 broken i/o deadline reached");
        assertThat(dialer.isEnded()).isFalse();
    }

    @Test
    void widenedStreamAcceptsMoreThanOneWindow() {
        acceptStream().widen(Stream.WINDOW);
        assertThat(out.drain()).containsExactly("window 1 262144");

        acceptor.receive(data(1, 0, new byte[2 * Stream.WINDOW]));
        assertThat(acceptor.isEnded()).isFalse();
    }

    @Test
    void emptyWindowUpdatesKeepAWaitingStreamOpen() {
        acceptStream().keepAlive();
        assertThat(out.drain()).containsExactly("window 1 0");

        Stream stream = openStream();
        stream.write(new byte[Frames.INITIAL_WINDOW + 1], EMPTY);
        for (int update = 0; update < 9; update++) {
            advance(Duration.ofSeconds(10));
            dialer.receive(frame(Frames.WINDOW_UPDATE, 0, stream.id(), 0));
        }

        assertThat(stream.isOpen()).isTrue();
        assertThat(stream.pending()).isOne();
    }

    @Test
    void resetsStreamThatStallsMidMessage() {
        Stream stream = acceptStream();
        stream.awaitInput(true);
        advanceAcceptor(Duration.ofSeconds(36));

        assertThat(out.drain()).contains("window RST 1 0");
        assertThat(events.drain()).contains("1 broken i/o deadline reached");
    }

    /** Advances time as the session's owner would, responding to pings. */
    private void advance(Duration time) {
        advance(dialer, time);
    }

    private void advanceAcceptor(Duration time) {
        advance(acceptor, time);
    }

    private void advance(Session session, Duration time) {
        long end = clock.nanoTime() + time.toNanos();
        int ping = 0;
        while (clock.nanoTime() < end) {
            Duration next = session.tick();
            clock.advance(Duration.ofNanos(Math.min(next.toNanos(), end - clock.nanoTime())));
            for (String each : out.frames) {
                if (each.startsWith("ping SYN")) {
                    ping = Integer.parseInt(each.substring(each.lastIndexOf(' ') + 1));
                }
            }
            session.receive(frame(Frames.PING, Frames.ACK, 0, ping));
        }
        session.tick();
    }

    @Test
    void pingsEveryThirtySecondsAndTimesOutAfterTen() {
        assertThat(dialer.tick()).isEqualTo(Duration.ofSeconds(30));
        clock.advance(Duration.ofSeconds(30));
        assertThat(dialer.tick()).isEqualTo(Duration.ofSeconds(10));
        assertThat(out.drain()).containsExactly("ping SYN 0 1");
        dialer.receive(frame(Frames.PING, Frames.ACK, 0, 1));

        clock.advance(Duration.ofSeconds(30));
        dialer.tick();
        assertThat(out.drain()).containsExactly("ping SYN 0 2");
        clock.advance(Duration.ofSeconds(10));
        dialer.tick();

        assertThat(events.drain()).containsExactly("ended keepalive timeout");
    }

    @Test
    void dataPostponesThePing() {
        clock.advance(Duration.ofSeconds(25));
        dialer.receive(frame(Frames.DATA, 0, 1, 0));
        clock.advance(Duration.ofSeconds(5));
        assertThat(dialer.tick()).isEqualTo(Duration.ofSeconds(25));
        assertThat(out.drain()).isEmpty();

        clock.advance(Duration.ofSeconds(25));
        dialer.tick();

        assertThat(out.drain()).containsExactly("ping SYN 0 1");
    }

    @Test
    void ignoresPingResponseWithWrongId() {
        clock.advance(Duration.ofSeconds(30));
        dialer.tick();
        dialer.receive(frame(Frames.PING, Frames.ACK, 0, 77));
        clock.advance(Duration.ofSeconds(10));
        dialer.tick();

        assertThat(dialer.isEnded()).isTrue();
    }

    @Test
    void respondsToPings() {
        acceptor.receive(frame(Frames.PING, Frames.SYN, 0, 99));

        assertThat(out.drain()).containsExactly("ping ACK 0 99");
    }

    @Test
    void limitsPendingPingsWhileUnwritable() {
        out.writable = false;
        for (int id = 0; id < 1000; id++) {
            acceptor.receive(frame(Frames.PING, Frames.SYN, 0, id));
        }
        assertThat(out.drain()).isEmpty();
        out.writable = true;
        acceptor.writable();

        assertThat(out.drain()).hasSize(8).first().isEqualTo("ping ACK 0 0");
    }

    @Test
    void streamsTakeTurns() {
        Stream first = openStream();
        Stream second = dialer.open(events.handler(3));
        out.drain();
        out.writable = false;
        first.write(new byte[100_000], EMPTY);
        second.write(new byte[100_000], EMPTY);
        assertThat(out.drain()).isEmpty();
        out.writable = true;
        dialer.writable();

        assertThat(out.drain()).containsExactly("data 1 65536", "data 3 65536", "data 1 34464", "data 3 34464");
    }

    @Test
    void noMoreThan256StreamsWaitForAcknowledgement() {
        for (int count = 0; count < 256; count++) {
            dialer.open(events.handler(1));
        }
        assertThat(dialer.mayOpen()).isFalse();
        assertThatThrownBy(() -> dialer.open(events.handler(1))).isInstanceOf(IllegalStateException.class);

        dialer.receive(frame(Frames.WINDOW_UPDATE, Frames.ACK, 1, 0));

        assertThat(events.drain()).containsExactly("eased");
        assertThat(dialer.mayOpen()).isTrue();
    }

    @Test
    void rejectsStreamsOverTheLimit() {
        for (int count = 0; count < YamuxSettings.DEFAULT.maxStreams(); count++) {
            acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 1 + 2 * count, 0));
        }
        out.drain();
        acceptor.receive(frame(Frames.WINDOW_UPDATE, Frames.SYN, 99_999, 0));

        assertThat(out.drain()).containsExactly("window RST 99999 0");
        assertThat(acceptor.isEnded()).isFalse();
    }

    @Test
    void peerGoAwayPreventsNewStreams() {
        Stream stream = openStream();
        dialer.receive(frame(Frames.GO_AWAY, 0, 0, 0));

        assertThat(events.drain()).containsExactly("going away");
        assertThat(dialer.isUsable()).isFalse();
        stream.write(bytes("x"), EMPTY);
        assertThat(out.drain()).containsExactly("data 1 1");
    }

    @Test
    void peerErrorEndsSession() {
        openStream();
        dialer.receive(frame(Frames.GO_AWAY, 0, 0, 1));

        assertThat(events.drain()).containsExactly("1 broken yamux protocol error", "ended yamux protocol error");
    }

    @Test
    void protocolViolationsEndSession() {
        assertBroken(Unpooled.buffer().writeByte(1).writeZero(11), "invalid protocol version");
        assertBroken(frame(4, 0, 1, 0), "invalid msg type");
        assertBroken(frame(Frames.WINDOW_UPDATE, Frames.SYN, 2, 0), "stream 2 cannot be opened by the peer");
        assertBroken(frame(Frames.WINDOW_UPDATE, Frames.SYN, 0, 0), "stream 0 cannot be opened by the peer");
        assertBroken(
                Unpooled.wrappedBuffer(
                        frame(Frames.WINDOW_UPDATE, Frames.SYN, 1, 0), frame(Frames.WINDOW_UPDATE, Frames.SYN, 1, 0)),
                "duplicate stream initiated");
        assertBroken(frame(Frames.GO_AWAY, 0, 0, 9), "unexpected go away received");
    }

    private void assertBroken(ByteBuf bytes, String reason) {
        EventLog received = new EventLog();
        Session session = new Session(false, YamuxSettings.DEFAULT, out, received, clock::nanoTime);
        out.drain();
        session.receive(bytes);

        assertThat(out.drain()).endsWith("away 0 1");
        assertThat(received.events).endsWith("ended " + reason);
    }
}
