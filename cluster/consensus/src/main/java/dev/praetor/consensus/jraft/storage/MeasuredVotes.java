package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import dev.praetor.consensus.RaftObserver;

/**
 * Reports the elections that this member starts. JRaft has no callback for them, but a candidate stores its new term
 * together with a vote for itself, and nothing else does. Also watches each write for a stall.
 */
public record MeasuredVotes(RaftMetaStorage meta, PeerId self, RaftObserver observer, DiskWatch disk)
        implements RaftMetaStorage {

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
        if (peer.equals(self)) {
            observer.electionStarted();
        }
        return disk.sync("storing the term and vote", () -> meta.setTermAndVotedFor(term, peer));
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        return meta.init(options);
    }

    @Override
    public void shutdown() {
        meta.shutdown();
    }

    @Override
    public boolean setTerm(long term) {
        return disk.sync("storing the term", () -> meta.setTerm(term));
    }

    @Override
    public long getTerm() {
        return meta.getTerm();
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        return disk.sync("storing the vote", () -> meta.setVotedFor(peer));
    }

    @Override
    public PeerId getVotedFor() {
        return meta.getVotedFor();
    }
}
