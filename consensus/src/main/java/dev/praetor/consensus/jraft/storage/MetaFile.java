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
import java.util.zip.CRC32C;

/**
 * Stores a member's term and vote in a small text file, which is replaced atomically and synced before each method
 * returns. A corrupt file prevents startup, because a member that forgot its vote could vote twice. Thread-safe.
 */
public final class MetaFile implements RaftMetaStorage {

    public static final String NAME = "raft_meta";

    private final Path file;
    private final FatalErrorHandler fatal;

    @GuardedBy("this")
    private long term;

    @GuardedBy("this")
    private PeerId votedFor = PeerId.emptyPeer();

    /**
     * Reads the file. If it does not exist, the term is 0 and there is no vote.
     *
     * @throws ConsensusStartException if the file is corrupt or unreadable
     */
    public MetaFile(Path directory, FatalErrorHandler fatal) {
        this.file = directory.resolve(NAME);
        this.fatal = fatal;
        try {
            PrivateFiles.createDirectory(directory);
            if (Files.exists(file)) {
                load(Files.readAllLines(file, StandardCharsets.UTF_8));
            }
        } catch (IOException | RuntimeException cause) {
            throw new ConsensusStartException(
                    "cannot read the Raft term and vote from " + file + ": " + cause.getMessage()
                            + Remedies.of(
                                    cause,
                                    "; restore the file or remove this server from the cluster and let it rejoin;"
                                            + " if this is the only server, delete the file"),
                    cause);
        }
    }

    @GuardedBy("this")
    private void load(List<String> lines) throws IOException {
        if (lines.size() != 3
                || !lines.get(0).startsWith("term=")
                || !lines.get(1).startsWith("voted_for=")
                || !lines.get(2).equals(checksum(lines.get(0), lines.get(1)))) {
            throw new IOException("the file is damaged");
        }
        term = Long.parseLong(lines.get(0).substring("term=".length()));
        String vote = lines.get(1).substring("voted_for=".length());
        if (!vote.isEmpty() && !votedFor.parse(vote)) {
            throw new IOException("the vote is damaged");
        }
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
    public synchronized long getTerm() {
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
        term = newTerm;
        votedFor = peer.copy();
        return save();
    }
}
