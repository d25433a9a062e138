package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.model.recovery.RecoveryDecision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores a member's part in recoveries from lost quorum: {@code recovery} on a survivor, and {@code superseded} on a
 * server that was lost. Writes are atomic and synced. May be used from any thread, but not concurrently.
 */
public final class RecoveryFiles {
    public static final String NAME = "recovery";
    public static final String SUPERSEDED = "superseded";

    private static final Pattern FORMAT = Pattern.compile(
            "cluster=(\\S{36})\nleader=(\\S+)\nsurvivors=(\\S+)\nlast_index=([0-9]{1,18})\ncomplete=(true|false)\n");

    private final Path directory;
    private final Path recovery;
    private final Path superseded;
    private final FatalErrorHandler fatal;

    /**
     * A recovery that this member survived.
     *
     * @param complete whether the new leader has finished the recovery; false on the other survivors
     */
    public record Stored(RecoveryDecision decision, boolean complete) {}

    public RecoveryFiles(Path directory, FatalErrorHandler fatal) {
        this.directory = directory;
        recovery = directory.resolve(NAME);
        superseded = directory.resolve(SUPERSEDED);
        this.fatal = fatal;
    }

    /** Returns the advice for a damaged record. */
    public static String remedy(Path directory) {
        return "; if the cluster has had a leader since its last recovery, run " + Remedies.keepData(directory);
    }

    /**
     * Returns the latest recovery, or null if there was none.
     *
     * @throws ConsensusStartException if the file is damaged or unreadable
     */
    public @Nullable Stored load() {
        if (!Files.exists(recovery)) {
            return null;
        }
        try {
            Matcher fields = FORMAT.matcher(Files.readString(recovery));
            if (!fields.matches()) {
                throw new IOException("the file is damaged");
            }
            return new Stored(
                    new RecoveryDecision(
                            fields.group(1),
                            fields.group(2),
                            List.of(fields.group(3).split(",", -1)),
                            Long.parseLong(fields.group(4))),
                    Boolean.parseBoolean(fields.group(5)));
        } catch (IOException cause) {
            throw Remedies.failure("cannot read " + recovery, cause, remedy(directory));
        }
    }

    public void save(Stored stored) {
        RecoveryDecision decision = stored.decision();
        write(
                recovery,
                "cluster=" + decision.cluster() + "\nleader=" + decision.leader() + "\nsurvivors="
                        + String.join(",", decision.survivors()) + "\nlast_index=" + decision.lastIndex()
                        + "\ncomplete=" + stored.complete() + "\n");
    }

    /** Forgets the latest recovery. */
    public void delete() {
        try {
            DurableFile.delete(recovery);
        } catch (IOException cause) {
            throw new ConsensusStartException("cannot delete " + recovery + ": " + cause.getMessage(), cause);
        }
    }

    /** Records that the cluster was recovered without this member. */
    public void markSuperseded(String newerCluster) {
        write(superseded, newerCluster + "\n");
    }

    private void write(Path file, String text) {
        try {
            DurableFile.replace(file, text);
        } catch (IOException cause) {
            String message = "cannot write " + file + ": " + cause.getMessage();
            fatal.fatal(message, cause);
            throw new UncheckedIOException(message, cause);
        }
    }
}
