package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpAnswer;
import dev.praetor.interop.fault.cluster.NotSentException;
import java.io.IOException;

/** The outcome of a request. */
sealed interface Outcome {

    /** The reason recorded when no response arrived. */
    String NO_ANSWER = "no answer";

    /** The server responded with a definite result. */
    record Answered(HttpAnswer answer) implements Outcome {}

    /** The request definitely had no effect. */
    record NotDone() implements Outcome {}

    /** The request may have taken effect, or still may. */
    record Unknown(String why) implements Outcome {}

    /** A request to send. */
    @FunctionalInterface
    interface Request {
        HttpAnswer send() throws IOException;
    }

    /** Sends a request and classifies the result. Any ambiguous result is {@link Unknown}. */
    static Outcome of(Request request) {
        try {
            HttpAnswer answer = request.send();
            // 409 means a rolled-back transaction, and 404 an absent key.
            if (answer.status() == 200 || answer.status() == 404 || answer.status() == 409) {
                return new Answered(answer);
            }
            if (answer.status() / 100 == 4) {
                throw new IllegalStateException("status " + answer.status() + ": " + answer.body());
            }
            return new Unknown(answer.status() + " " + answer.body().strip());
        } catch (NotSentException refused) {
            return new NotDone();
        } catch (IOException lost) {
            return new Unknown(NO_ANSWER);
        }
    }
}
