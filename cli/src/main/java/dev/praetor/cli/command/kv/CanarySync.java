package dev.praetor.cli.command.kv;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.candidate.CancelReason;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The steps of {@code kv sync -canary}: offers a change to some instances, has a {@link Trial} judge them, and then
 * stores or drops it. The servers' part is in docs/internals/canaries.md.
 */
record CanarySync(CanaryCount count, Candidates candidates, SyncWriter writer, SyncWait instances) {

    /** Short, because CI systems soon kill a canceled job, and a candidate also ends by itself. */
    private static final Duration CANCEL_LIMIT = Duration.ofSeconds(5);

    /** Prints the canaries that a run with {@code -yes} would choose now, or throws the error that it would get. */
    void plan(Terminal terminal) throws ClientException {
        List<Candidate> recent = recentCandidates();
        recent.stream().filter(Candidate::isActive).forEach(other -> output().warn(conflict(other)));
        ReportWatcher.Reading reading = instances.prepare(false, terminal);
        if (reading.filtering() != AclFiltering.NONE
                && reading.reports().stream().noneMatch(instances.selected())) {
            output().warn("the token cannot see the instances, so the plan cannot choose canaries.");
            return;
        }
        output().canaries(
                        "Would try",
                        writer.changes().size(),
                        choose(CanaryChoice.markUnresponsive(reading.reports(), recent)));
    }

    /** Returns true if the change was stored and works, and false after printing why it was dropped or undone. */
    boolean run(@Unsigned long cas, String message, Terminal terminal) throws ClientException {
        List<Candidate> recent = recentCandidates();
        List<Candidate> others = recent.stream().filter(Candidate::isActive).toList();
        if (!others.isEmpty()) {
            throw new ClientException("nothing was written: " + conflict(others.getFirst()));
        }
        List<InstanceReport> before =
                CanaryChoice.markUnresponsive(instances.prepare(true, terminal).reports(), recent);
        CanaryChoice choice = choose(before);
        String id = instances.candidate();
        instances.notice().beforeExit(() -> candidates.cancel(id, CancelReason.INTERRUPTED, CANCEL_LIMIT));
        instances
                .notice()
                .announce("the command was interrupted, and nothing was stored. The canaries return to the stored"
                        + " version");
        writer.offer(id, choice.canaries(), cas, message);
        output().candidate(id);
        output().canaries("Trying", writer.changes().size(), choice);

        Trial trial;
        @Unsigned long written;
        try (CandidateLease lease = new CandidateLease(candidates, id)) {
            trial = new Trial(id, choice, instances.selected(), instances.limits(), lease::hasEnded);
            instances.await(trial, output().progress(trial.rollout()));
            written = trial.failure() == null ? store(trial, cas, message) : 0;
        }
        if (written == 0) {
            drop(trial, choice, before, cas);
            return false;
        }
        return instances.follow(CanaryChoice.markUnresponsive(trial.latest(), recent), writer, written);
    }

    private @Unsigned long store(Trial trial, @Unsigned long cas, String message) throws ClientException {
        output().tried(trial.verdicts(), instances::explain);
        trial.unread(instances.reasons()).forEach(output()::warn);
        instances.notice().announceWrite();
        try {
            return writer.store(instances.candidate(), cas, message);
        } catch (ClientException e) {
            // Canceling stops a write that is still on its way, so the candidate's final state is the outcome.
            Candidate ended = candidates
                    .cancel(instances.candidate(), CancelReason.STORE_FAILED, SyncWriter.RETRY_LIMIT)
                    .orElseThrow(() -> SyncWriter.unknownOutcome(e));
            if (!ended.state().equals(Candidate.STORED)) {
                throw new ClientException("nothing was stored: " + e.getMessage());
            }
            return ended.modifyIndex();
        }
    }

    private void drop(Trial trial, CanaryChoice choice, List<InstanceReport> before, @Unsigned long cas)
            throws ClientException {
        // First, because a canary may be failing requests.
        Optional<Candidate> ended = candidates.cancel(instances.candidate(), trial.cancelReason(), CANCEL_LIMIT);
        if (ended.isEmpty() && writer.wasRestored(cas)) {
            throw new ClientException(
                    "nothing was stored: a snapshot was restored, which interrupted the trial. Review a new plan");
        }
        output().tried(trial.verdicts(), instances::explain);
        if (ended.isPresent() && ended.get().state().equals(Candidate.STORED)) {
            throw new ClientException("someone else stored the same change at index "
                    + ended.get().modifyIndex()
                    + ", before the canaries had passed. Run the command again to judge the stored values");
        }
        output().failed(
                        switch (ended.map(Candidate::state).orElse("")) {
                            case Candidate.WRITTEN ->
                                "the candidate has ended, because someone wrote to one of its keys. Review a new plan";
                            case Candidate.EXPIRED ->
                                "the candidate has expired, because this command could not renew it. Run it again";
                            case Candidate.CANARY_LEFT -> "a canary has left, restarted or lost its connection";
                            default -> Objects.requireNonNull(trial.failure());
                        });
        List<Verdict> states = ended.isEmpty()
                ? null
                : instances.recover(
                        before,
                        instances.selected().and(choice.reports()),
                        ended.get().modifyIndex());
        output().dropped(states, instances::explain);
    }

    private CanaryChoice choose(List<InstanceReport> reports) throws ClientException {
        try {
            CanaryChoice choice = CanaryChoice.of(
                    Follower.group(reports, instances.selected()).values(), count);
            choice.warnings().forEach(output()::warn);
            choice.blindSpots(
                            instances.limits(),
                            writer.changes().stream().map(KeyChange::key).toList())
                    .forEach(output()::warn);
            return choice;
        } catch (ClientException e) {
            throw new ClientException("nothing was written: " + e.getMessage());
        }
    }

    private List<Candidate> recentCandidates() throws ClientException {
        try {
            return candidates.recent(writer.stored().prefix());
        } catch (ClientException e) {
            if (!Candidates.isUnsupported(e)) {
                throw e;
            }
            throw new ClientException("nothing was written: -canary needs Praetor, but "
                    + (e.status() == 404
                            ? "the agent runs Consul"
                            : "the servers do not support it: " + e.getMessage()));
        }
    }

    private static String conflict(Candidate other) {
        return "another job is trying candidate " + ReportText.name(other) + ". Wait until it ends.";
    }

    private SyncOutput output() {
        return instances.output();
    }
}
