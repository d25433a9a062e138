package dev.praetor.consensus.jraft.repair;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.jraft.storage.IdentityFile;
import dev.praetor.consensus.jraft.storage.MarkFile;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.OldFiles;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans an operator's two choices for a stopped member: to take the leader's data, or to keep its own. Neither changes
 * the log or the snapshot. An interrupted plan is completed by planning again.
 */
public final class RepairPlans {
    private static final String EXPORT =
            ". If no other server has the data, save the readable part with \"praetor snapshot export DATA_DIR FILE\","
                    + " and rebuild the cluster from it (see docs/operate/failures/rebuild.md)";

    private RepairPlans() {}

    /**
     * Requests a repair at the next start. A sole voter is only warned, because it looks like an old copy or the
     * survivor of an abandoned recovery, which both need this step.
     */
    public static List<RepairStep> copyFromLeader(StoppedMember member) throws IOException {
        StorageAudit audit = member.audit(true);
        RepairFile request = RepairFile.manual(RepairFile.read(member.directory));
        String description = "At its next start, this server waits for a leader that has a quorum without it. It then"
                + " sets its own data aside, and copies the leader's. Writes that only this server has will be missing"
                + " from the cluster, but \"praetor snapshot export\" can still read them.";
        if (!audit.hasOtherVoters()) {
            description += "\n\nWarning: this server knows of no other voter, so it may have the only copy of the data."
                    + " Unless another leader adds it, it keeps its files and stays unavailable. To cancel the repair,"
                    + " stop the server and run this command with -keep-data.";
        }
        return List.of(new RepairStep(description, () -> member.write(RepairFile.NAME, request.text())));
    }

    /**
     * Removes whatever keeps a member from starting on its own log and snapshot. A plan that reverses an operator's
     * decision does nothing else: canceling a repair must not abandon a recovery, and the other servers may then repair
     * any damage without a loss.
     *
     * @param clusterId replaces a damaged cluster ID; may be empty
     * @throws IOException if the member could not start safely even then
     */
    public static List<RepairStep> keepData(StoppedMember member, String clusterId) throws IOException {
        RepairFile pending = RepairFile.read(member.directory);
        if (pending != null && !pending.aside().isEmpty()) {
            throw new IOException("a repair is already moving this server's data to "
                    + member.directory.resolve(pending.aside()) + "; start the server to finish it" + EXPORT);
        }
        StorageAudit audit = member.audit(false);
        if (audit.vote.term() == OldFiles.FENCED_TERM) {
            throw new IOException("a recovered cluster has barred this server from all elections" + EXPORT);
        }
        if (pending != null && pending.isManual()) {
            return List.of(cancelRequest(member, pending));
        }
        if (Files.exists(member.directory.resolve(RecoveryFiles.SUPERSEDED))) {
            return List.of(delete(
                    member,
                    RecoveryFiles.SUPERSEDED,
                    "Abandon the recovery that left this server out. Warning: this server lacks all writes since"
                            + " that recovery. Stop the recovered servers first, or the cluster can split."));
        }
        return acceptDamage(member, audit, pending, clusterId);
    }

    private static RepairStep cancelRequest(StoppedMember member, RepairFile pending) {
        RepairFile own = new RepairFile(pending.finding(), "");
        if (!own.reason().isEmpty()) {
            return new RepairStep(
                    "Cancel your request. The server still wants a repair: " + own.reason(),
                    () -> member.write(RepairFile.NAME, own.text()));
        }
        String warning = pending.isFromCommand()
                ? ""
                : " Warning: the request was created by hand or is damaged. If this server has already begun to copy"
                        + " the leader's data, its log is incomplete, and its vote can erase writes on the others.";
        return delete(member, RepairFile.NAME, "Cancel the requested repair." + warning);
    }

    private static List<RepairStep> acceptDamage(
            StoppedMember member, StorageAudit audit, @Nullable RepairFile pending, String clusterId)
            throws IOException {
        requireUsable(audit);
        List<RepairStep> steps = new ArrayList<>();
        if (audit.damageOf(IdentityFile.NAME) != null || (audit.cluster.isEmpty() && audit.hasPeers())) {
            steps.add(replaceClusterId(member, audit, clusterId));
        } else if (!clusterId.isEmpty() && !clusterId.equals(audit.cluster)) {
            throw new IOException("this server's cluster ID is not damaged; omit -cluster-id");
        }
        if (audit.damageOf(MetaFile.NAME) != null) {
            steps.add(delete(member, MetaFile.NAME, "Reset the damaged term and vote. No write is lost."));
        }
        if (audit.damageOf(RecoveryFiles.NAME) != null
                || (audit.damage() == null && pending == null && audit.isRecovering())) {
            steps.add(delete(
                    member,
                    RecoveryFiles.NAME,
                    "Drop the record of the last recovery from lost quorum. Warning: this can split the"
                            + " cluster unless it has had a leader since that recovery."));
        }
        String shortLog = audit.damageOf(MarkFile.NAME);
        if (shortLog != null) {
            String risk = audit.hasOtherVoters()
                    ? " This server's vote can also erase them on the others, so continue only if no healthy server is"
                            + " left."
                    : "";
            steps.add(delete(
                    member,
                    MarkFile.NAME,
                    "Start although " + shortLog
                            + ". Warning: the missing writes are lost, even if they were acknowledged." + risk));
        }
        if (pending != null) {
            steps.add(delete(
                    member,
                    RepairFile.NAME,
                    "Cancel the repair. Warning: this server's data may be wrong: " + pending.reason()));
        }
        return steps;
    }

    private static void requireUsable(StorageAudit audit) throws IOException {
        for (String name : List.of(RaftFiles.SNAPSHOTS, RaftFiles.LOG)) {
            if (audit.damageOf(name) != null) {
                throw new IOException(audit.damageOf(name) + EXPORT);
            }
        }
        if (audit.damageOf(MetaFile.NAME) != null && audit.hasOtherVoters()) {
            throw new IOException(audit.damageOf(MetaFile.NAME) + ", so this server could vote twice" + EXPORT);
        }
        if (audit.damageOf(MarkFile.NAME) != null
                && !Set.copyOf(audit.loggedVoters()).equals(Set.copyOf(audit.voters()))) {
            throw new IOException(audit.damageOf(MarkFile.NAME) + ", and the rest lacks the current voters" + EXPORT);
        }
    }

    private static RepairStep replaceClusterId(StoppedMember member, StorageAudit audit, String id) throws IOException {
        if (id.isEmpty() && !audit.hasPeers()) {
            return delete(member, IdentityFile.NAME, "Reset the damaged cluster ID. No write is lost.");
        }
        if (!id.matches("[0-9a-g-]{36}")) {
            throw new IOException(
                    "this server's cluster ID is damaged; set -cluster-id to the first line of consensus/cluster on"
                            + " another server. If no server has it, use the same new UUID on all of them");
        }
        return new RepairStep(
                "Set the cluster ID to " + id + ". Warning: the ID of another cluster, or of a recovery that left this"
                        + " server out, can make servers overwrite each other's data.",
                () -> member.write(IdentityFile.NAME, IdentityFile.text(id)));
    }

    private static RepairStep delete(StoppedMember member, String name, String description) {
        return new RepairStep(description, () -> DurableFile.delete(member.directory.resolve(name)));
    }
}
