package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.function.IntSupplier;

/**
 * JRaft's options plus the transport. The options are the only way to pass the transport to the {@link TransportClient}
 * that JRaft creates.
 */
public final class TransportOptions extends NodeOptions {

    private final RaftTransport transport;
    private final String memberId;
    private final IntSupplier allowanceMillis;
    private final CommitNotices notices;
    private final FollowerHealth followers = new FollowerHealth();

    /**
     * @param allowanceMillis supplies the time to add to each timeout while this member is starved of CPU
     */
    public TransportOptions(
            RaftTransport transport, String memberId, IntSupplier allowanceMillis, CommitNotices notices) {
        this.notices = notices;
        this.allowanceMillis = allowanceMillis;
        this.transport = transport;
        this.memberId = memberId;
    }

    /** JRaft calls this whenever it checks a leader or requests a vote. Its timers keep their intervals. */
    @Override
    public int getElectionTimeoutMs() {
        return super.getElectionTimeoutMs() + allowanceMillis();
    }

    /**
     * Returns the time without a quorum after which a leader steps down. While the lease is extended, default reads
     * confirm leadership.
     */
    @Override
    public int getLeaderLeaseTimeoutMs() {
        return super.getLeaderLeaseTimeoutMs() + allowanceMillis();
    }

    public FollowerHealth followers() {
        return followers;
    }

    CommitNotices notices() {
        return notices;
    }

    int allowanceMillis() {
        return allowanceMillis.getAsInt();
    }

    RaftTransport transport() {
        return transport;
    }

    String memberId() {
        return memberId;
    }
}
