package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.cluster.HttpResponse;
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

    private static final int MAX_REASON_LENGTH = 60;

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
    Outcome add(String kind, I call, Outcome.Request request, Function<HttpResponse, O> reader) {
        long called = System.nanoTime();
        Outcome outcome = Outcome.of(request);
        long returned = System.nanoTime();
        switch (outcome) {
            case Outcome.Answered(HttpResponse response) -> {
                operations.add(new Operation<>(client, call, reader.apply(response), called, returned));
                tally.count(kind + " acknowledged");
            }
            case Outcome.NotDone _ -> tally.count(kind + " not sent");
            case Outcome.Unknown(String reason) -> {
                operations.add(Operation.open(client, call, called));
                tally.count(kind + " unknown");
                tally.count("[" + reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)) + "]");
            }
        }
        return outcome;
    }
}
