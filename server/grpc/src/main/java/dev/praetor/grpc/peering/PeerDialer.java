package dev.praetor.grpc.peering;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Backoff;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.server.peering.LeaderTerm;
import dev.praetor.server.peering.PeerAddresses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.peering.PeeringTables;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one stream open to a peer, trying its addresses in turn. Confined to the leader's executor. */
final class PeerDialer {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.peering");
    private static final Duration NEXT_ADDRESS_DELAY = Duration.ofMillis(20);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(125), Duration.ofSeconds(2));

    private final LeaderTerm leader;
    private final PeerConnector connector;
    private final String peeringId;
    private final StreamActivity activity;
    private final SessionStarter sessions;
    private int position;
    private int failures;
    private boolean stopped;

    /** Starts the session of a new stream. */
    @FunctionalInterface
    interface SessionStarter {

        /** Calls {@code onEnd} with the session when it has ended. */
        void start(Peering peering, PeerLink link, Inbox inbox, Consumer<PeerSession> onEnd);
    }

    private record Link(PeerConnector.Connection connection, ClientConnection.RequestStream stream)
            implements PeerLink {

        @Override
        public void send(byte[] messages, Runnable written) {
            stream.send(messages, written);
        }

        @Override
        public void finish() {
            stream.halfClose();
        }

        @Override
        public void close(Status status) {
            connection.close();
        }
    }

    PeerDialer(
            LeaderTerm leader,
            PeerConnector connector,
            String peeringId,
            StreamActivity activity,
            SessionStarter sessions) {
        this.leader = leader;
        this.connector = connector;
        this.peeringId = peeringId;
        this.activity = activity;
        this.sessions = sessions;
    }

    /** Stops dialing. An open stream is not affected. */
    void stop() {
        stopped = true;
    }

    void dial() {
        StateSnapshot state = leader.state();
        Peering peering = PeeringTables.byId(state, peeringId);
        if (stopped || peering == null) {
            return;
        }
        List<String> addresses = PeerAddresses.toDial(state, peering);
        String address = addresses.get(Math.floorMod(position, addresses.size()));
        String secret = PeeringTables.secrets(state, peeringId).active();
        connector
                .connect(peering, address)
                .whenDone(outcome -> leader.executor().execute(() -> {
                    switch (outcome) {
                        case Outcome.Success<PeerConnector.Connection>(PeerConnector.Connection connection) ->
                            open(peering, secret, connection, addresses.size());
                        case Outcome.Failure<PeerConnector.Connection>(Throwable cause) -> {
                            activity.error = "cannot connect to " + address + ": " + cause.getMessage();
                            failed(peering, addresses.size());
                        }
                    }
                }));
    }

    private void open(Peering peering, String secret, PeerConnector.Connection connection, int addresses) {
        if (stopped) {
            connection.close();
            return;
        }
        StreamProto.Open open = new StreamProto.Open(
                peering.peerId(), secret, new RemoteInfo("", leader.context().datacenter(), null));
        Inbox inbox = new Inbox(leader.context().clock());
        ClientConnection.RequestStream stream = connection.calls().stream(
                StreamProto.STREAM_RESOURCES,
                StreamProto.ENVELOPE.frame(new StreamProto.Envelope(open, null, null, null, null)),
                inbox);
        Instant opened = leader.now();
        sessions.start(peering, new Link(connection, stream), inbox, session -> {
            // A stream that fails at once must not reset the backoff.
            if (session.hasResponded() && Duration.between(opened, leader.now()).toSeconds() > 1) {
                failures = 0;
            }
            failed(peering, addresses);
        });
    }

    /** Only the peer's leader accepts a stream, so the backoff applies to whole rounds. */
    private void failed(Peering peering, int addresses) {
        position++;
        failures++;
        if (failures % addresses != 0) {
            leader.after(NEXT_ADDRESS_DELAY, this::dial);
            return;
        }
        int rounds = failures / addresses;
        if (Integer.bitCount(rounds) == 1 && !stopped && !activity.error.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("peer_name", peering.name())
                    .addKeyValue("error", activity.error)
                    .log("failed to open the peering stream; retrying");
        }
        leader.after(BACKOFF.exact(rounds), this::dial);
    }
}
