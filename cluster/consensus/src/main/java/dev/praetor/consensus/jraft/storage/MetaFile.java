package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Stores a member's term and vote in a small text file, which is replaced atomically and synced before each method
 * returns. A member that forgot its vote could vote twice, so the file has a checksum. Thread-safe.
 */
public final class MetaFile implements RaftMetaStorage {

    public static final String NAME = "raft_meta";

    private final Path file;
    private final FatalErrorHandler fatal;

    /** Readable while a sync holds the lock. */
    private volatile long term;

    private volatile BooleanSupplier mayCampaign = () -> true;

    @GuardedBy("this")
    private PeerId votedFor;

    /** The contents of the file. */
    public record Vote(long term, PeerId votedFor) {
        public static final Vote NONE = new Vote(0, PeerId.emptyPeer());
    }

    public MetaFile(Path directory, Vote stored, FatalErrorHandler fatal) {
        this.file = directory.resolve(NAME);
        this.fatal = fatal;
        term = stored.term();
        votedFor = stored.votedFor();
    }

    /**
     * Reads the file. If it does not exist, the term is 0 and there is no vote.
     *
     * @throws ConsensusStartException if the file is corrupt or unreadable
     */
    public static Vote read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return Files.exists(file) ? parse(Files.readAllLines(file, StandardCharsets.UTF_8)) : Vote.NONE;
        } catch (IOException | RuntimeException cause) {
            throw Remedies.failure(
                    "cannot read the Raft term and vote from " + file,
                    cause,
                    "; if this is the only server, run " + Remedies.keepData(directory));
        }
    }

    /** Blocking messages cannot stop a campaign, because a member that replays an early log may be its only voter. */
    public void campaignOnlyIf(BooleanSupplier condition) {
        mayCampaign = condition;
    }

    private static Vote parse(List<String> lines) throws IOException {
        if (lines.size() != 3
                || !lines.get(0).startsWith("term=")
                || !lines.get(1).startsWith("voted_for=")
                || !lines.get(2).equals(checksum(lines.get(0), lines.get(1)))) {
            throw new IOException("the file is damaged");
        }
        PeerId votedFor = PeerId.emptyPeer();
        String vote = lines.get(1).substring("voted_for=".length());
        if (!vote.isEmpty() && !votedFor.parse(vote)) {
            throw new IOException("the vote is damaged");
        }
        return new Vote(Long.parseLong(lines.get(0).substring("term=".length())), votedFor);
    }

    private static String checksum(String termLine, String voteLine) {
        CRC32C checksum = new CRC32C();
        checksum.update((termLine + "\n" + voteLine + "\n").getBytes(StandardCharsets.UTF_8));
        return "checksum=" + Long.toHexString(checksum.getValue());
    }

    @GuardedBy("this")
    private boolean save() {
        String termLine = "term=" + term;
        String voteLine = "voted_for=" + (votedFor.isEmpty() ? "" : votedFor.toString());
        String text = termLine + "\n" + voteLine + "\n" + checksum(termLine, voteLine) + "\n";
        try {
            DurableFile.replace(file, text);
            return true;
        } catch (IOException cause) {
            fatal.fatal("cannot write the Raft term and vote to " + file + ": " + cause.getMessage(), cause);
            return false;
        }
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public synchronized boolean setTerm(long newTerm) {
        term = newTerm;
        return save();
    }

    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public synchronized boolean setVotedFor(PeerId peer) {
        votedFor = peer.copy();
        return save();
    }

    @Override
    public synchronized PeerId getVotedFor() {
        return votedFor.copy();
    }

    @Override
    public synchronized boolean setTermAndVotedFor(long newTerm, PeerId peer) {
        // A new term comes with a vote only when this member votes for itself. JRaft steps down if that fails.
        boolean denied = newTerm > term && !peer.isEmpty() && !mayCampaign.getAsBoolean();
        term = newTerm;
        votedFor = denied ? PeerId.emptyPeer() : peer.copy();
        return save() && !denied;
    }
}
