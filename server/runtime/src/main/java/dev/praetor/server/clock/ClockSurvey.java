package dev.praetor.server.clock;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.StepDetector;
import dev.praetor.base.time.Timers;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the leader's clock with those of the other servers, so that electing a server whose clock is ahead deletes
 * nothing early. Expiry waits for the first comparison of a term. State is owned by the leader's executor.
 */
final class ClockSurvey implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** After the clock is corrected, expiry lags until the next comparison. */
    private static final Duration INTERVAL_WHILE_AHEAD = Duration.ofSeconds(2);

    private final Supplier<List<Reply<Long>>> peerTimes;
    private final Clock clock;
    private final ExpiryClock expiry;
    private final TaskSchedule schedule;

    /** The result of the last complete round, in milliseconds. It stays in effect if no server responds. */
    private long lead;

    /** @param peerTimes requests the wall time of every other server; each reply has a timeout */
    ClockSurvey(
            Supplier<List<Reply<Long>>> peerTimes, Clock clock, ExpiryClock expiry, Timers timers, Executor executor) {
        this.peerTimes = peerTimes;
        this.clock = clock;
        this.expiry = expiry;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long term) {
        expiry.setLead(Long.MAX_VALUE);
        survey();
    }

    @Override
    public void stop() {
        schedule.cancel();
        lead = 0;
        expiry.setLead(0);
    }

    private void survey() {
        Executor round = schedule.callbacks();
        long sent = clock.wallMillis();
        List<Reply<Long>> replies = peerTimes.get();
        if (replies.isEmpty()) {
            finish(0);
        }
        List<Outcome<Long>> outcomes = new ArrayList<>();
        replies.forEach(reply -> reply.whenDone(outcome -> round.execute(() -> {
            outcomes.add(outcome);
            evaluate(sent, outcomes, replies.size());
        })));
    }

    /**
     * Sets the lead to the median of the leads over all servers that responded, including this one. The round ends
     * early once a majority agrees with this server, so that a server that is down delays nothing.
     *
     * @param sent the wall time before the requests were sent, so that a slow response cannot inflate the lead
     */
    private void evaluate(long sent, List<Outcome<Long>> outcomes, int peers) {
        List<Long> leads = new ArrayList<>(List.of(0L));
        for (Outcome<Long> outcome : outcomes) {
            if (outcome instanceof Outcome.Success<Long>(Long millis)) {
                leads.add(sent - millis > StepDetector.TOLERANCE_MILLIS ? sent - millis : 0);
            }
        }
        boolean majorityAgrees = Collections.frequency(leads, 0L) > (peers + 1) / 2;
        if (majorityAgrees || outcomes.size() == peers) {
            Collections.sort(leads);
            finish(leads.size() == 1 ? lead : leads.get(leads.size() / 2));
        } else if (leads.size() > (peers + 1) / 2) {
            // The remaining servers may be down, and cannot raise the median above this.
            expiry.setLead(Collections.max(leads));
        }
    }

    private void finish(long newLead) {
        if (newLead > 0 && lead == 0) {
            LOG.atWarn()
                    .addKeyValue("milliseconds", newLead)
                    .log("the leader's clock is ahead of the other servers; expired data is deleted by their time");
        }
        lead = newLead;
        expiry.setLead(newLead);
        // Ignore this round's remaining responses.
        schedule.cancel();
        schedule.after(newLead > 0 ? INTERVAL_WHILE_AHEAD : INTERVAL, this::survey);
    }
}
