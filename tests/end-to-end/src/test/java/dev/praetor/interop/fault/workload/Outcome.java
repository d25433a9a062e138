package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.NotSentException;
import java.io.IOException;

/** The outcome of a request. */
sealed interface Outcome {

    /** The reason recorded when no response arrived. */
    String NO_RESPONSE = "no response";

    /** The server responded with a definite result. */
    record Answered(HttpResponse response) implements Outcome {}

    /** The request definitely had no effect. */
    record NotDone() implements Outcome {}

    /** The request may have taken effect, or still may. */
    record Unknown(String reason) implements Outcome {}

    /** A request to send. */
    @FunctionalInterface
    interface Request {
        HttpResponse send() throws IOException;
    }

    /** Sends a request and classifies the result. Any ambiguous result is {@link Unknown}. */
    static Outcome of(Request request) {
        try {
            HttpResponse response = request.send();
            // 409 means a rolled-back transaction, and 404 an absent key.
            if (response.status() == 200 || response.status() == 404 || response.status() == 409) {
                return new Answered(response);
            }
            if (response.status() / 100 == 4) {
                throw new IllegalStateException("status " + response.status() + ": " + response.body());
            }
            return new Unknown(response.status() + " " + response.body().strip());
        } catch (NotSentException rejected) {
            return new NotDone();
        } catch (IOException lost) {
            return new Unknown(NO_RESPONSE);
        }
    }
}
