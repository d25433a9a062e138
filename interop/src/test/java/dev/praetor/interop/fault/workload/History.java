package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.cluster.HttpAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One client's requests and responses. Owned by the client's thread.
 *
 * @param client the client's number
 * @param tally counts the outcomes
 * @param operations the operations in call order
 */
record History<I, O>(int client, Tally tally, List<Operation<I, O>> operations) {

    private static final int LONGEST_REASON = 60;

    History(int client, Tally tally) {
        this(client, tally, new ArrayList<>());
    }

    /**
     * Sends a request and records its outcome. A request that definitely had no effect is left out of the history.
     *
     * @param kind the label in the tally
     * @param reader converts the response to the recorded output
     * @return the outcome
     */
    Outcome add(String kind, I call, Outcome.Request request, Function<HttpAnswer, O> reader) {
        long called = System.nanoTime();
        Outcome outcome = Outcome.of(request);
        long returned = System.nanoTime();
        switch (outcome) {
            case Outcome.Answered(HttpAnswer answer) -> {
                operations.add(new Operation<>(client, call, reader.apply(answer), called, returned));
                tally.count(kind + " answered");
            }
            case Outcome.NotDone _ -> tally.count(kind + " not sent");
            case Outcome.Unknown(String why) -> {
                operations.add(Operation.open(client, call, called));
                tally.count(kind + " unknown");
                tally.count("[" + why.substring(0, Math.min(why.length(), LONGEST_REASON)) + "]");
            }
        }
        return outcome;
    }
}
