package dev.praetor.consensus.jraft;

import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Wraps the request handler to record the last contact with the leader and to detect when the leader's connection
 * closes. Thread-safe.
 *
 * <p>A member that was the leader counts from the moment it stepped down, as in hashicorp/raft. A leader that is cut
 * off steps down about one election timeout after it last heard from a quorum.
 */
final class LeaderContact implements RaftTransport.Handler {

    private final RaftTransport.Handler next;
    private final LeadershipFeed feed;
    private final Consumer<Leadership> onLeaderLost;
    private volatile boolean hasContact;
    private volatile long lastContactNanos;

    /** Confined to the feed's notifications. */
    private boolean wasLeading;

    /**
     * @param onLeaderLost called with the current leadership when the leader's connection closes
     */
    LeaderContact(RaftTransport.Handler next, LeadershipFeed feed, Consumer<Leadership> onLeaderLost) {
        this.next = next;
        this.feed = feed;
        this.onLeaderLost = onLeaderLost;
        feed.listen(this::leadershipChanged);
    }

    private void leadershipChanged(Leadership leadership) {
        // Notifications lag behind the feed, so the election counts too, or a former leader could briefly report -1.
        if (wasLeading || leadership.leading()) {
            recordContact();
        }
        wasLeading = leadership.leading();
    }

    private void recordContact() {
        lastContactNanos = System.nanoTime();
        hasContact = true;
    }

    @Override
    public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
        boolean fromLeader = switch (kind) {
            case APPEND, HEARTBEAT, INSTALL_SNAPSHOT -> true;
            case VOTE, GET_FILE, TIMEOUT_NOW, READ_INDEX, PING -> false;
        };
        if (fromLeader && from.equals(feed.latest().leaderId())) {
            recordContact();
        }
        next.handle(from, kind, request, response);
    }

    @Override
    public void closed(String from) {
        Leadership leadership = feed.latest();
        if (from.equals(leadership.leaderId()) && !leadership.leading()) {
            onLeaderLost.accept(leadership);
        }
        next.closed(from);
    }

    /**
     * Returns the milliseconds since the last contact with a leader: 0 on the leader, and -1 if there has been no
     * contact.
     */
    long millis() {
        Leadership leadership = feed.latest();
        if (leadership.leading()) {
            return 0;
        }
        return hasContact ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastContactNanos) : -1;
    }
}
