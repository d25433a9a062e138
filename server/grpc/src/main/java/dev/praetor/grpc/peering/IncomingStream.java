package dev.praetor.grpc.peering;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.time.Duration;
import java.util.function.Consumer;

/** The accepting end of a replication stream. Receives its messages on the connection's event loop. */
final class IncomingStream implements Consumer<byte[]>, PeerLink {

    /** The first message is not authenticated yet, and parts of it are stored. */
    private static final int MAX_OPEN_BYTES = 4096;

    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

    private final LeaderStreams streams;
    private final Responder responder;
    private final Inbox inbox;
    private final Timers.Timeout openDeadline;
    private boolean opened;

    IncomingStream(LeaderStreams streams, Responder responder, Clock clock, Timers timers) {
        this.streams = streams;
        this.responder = responder;
        this.inbox = new Inbox(clock);
        this.openDeadline = timers.schedule(OPEN_TIMEOUT, responder::reset);
        responder.onClosed(() -> inbox.ended(Status.OK));
    }

    @Override
    public void accept(byte[] message) {
        if (opened) {
            inbox.message(message);
            return;
        }
        StreamProto.Open open = message.length > MAX_OPEN_BYTES
                ? null
                : StreamProto.ENVELOPE.decode(message).open();
        if (open == null) {
            close(new Status(Code.INVALID_ARGUMENT, "first message when initiating a peering must be: Open"));
        } else if (open.peerId().isEmpty()) {
            close(new Status(Code.INVALID_ARGUMENT, "initial subscription request must specify a PeerID"));
        } else {
            opened = true;
            openDeadline.cancel();
            streams.accept(open, this, inbox);
        }
    }

    @Override
    public void send(byte[] messages, Runnable written) {
        responder.onDrained(written);
        responder.send(messages);
    }

    @Override
    public void finish() {
        // The dialer closes its side when it has processed the last message.
    }

    @Override
    public void close(Status status) {
        responder.end(status);
    }
}
