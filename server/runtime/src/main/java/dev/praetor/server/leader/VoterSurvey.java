package dev.praetor.server.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Collects the responses to one poll, without waiting for servers that are not needed. Thread-safe. */
final class VoterSurvey {
    private final PendingReply<Set<String>> result = new PendingReply<>();
    private final Predicate<Set<String>> sufficient;

    @GuardedBy("this")
    private final Set<String> working = new HashSet<>();

    @GuardedBy("this")
    private int outstanding;

    private VoterSurvey(int servers, Predicate<Set<String>> sufficient) {
        outstanding = servers;
        this.sufficient = sufficient;
    }

    /**
     * Returns the IDs of working servers as soon as they are sufficient, and fails if they never are.
     *
     * @param responses whether each server is working, by ID; not empty
     */
    static Reply<Set<String>> of(Map<String, Reply<Boolean>> responses, Predicate<Set<String>> sufficient) {
        VoterSurvey survey = new VoterSurvey(responses.size(), sufficient);
        responses.forEach((id, response) -> response.whenDone(outcome ->
                survey.count(id, outcome instanceof Outcome.Success<Boolean>(Boolean works) && works)));
        return survey.result;
    }

    private void count(String id, boolean works) {
        Set<String> found;
        boolean last;
        synchronized (this) {
            if (works) {
                working.add(id);
            }
            found = new TreeSet<>(working);
            last = --outstanding == 0;
        }
        if (sufficient.test(found)) {
            result.succeed(found);
        } else if (last) {
            result.fail(new IllegalStateException(
                    "the remaining working voters " + found + " would be no quorum; run \"praetor doctor\""));
        }
    }
}
