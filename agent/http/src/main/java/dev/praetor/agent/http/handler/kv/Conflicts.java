package dev.praetor.agent.http.handler.kv;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;

/** Checks mutually exclusive parameters. */
final class Conflicts {
    private Conflicts() {}

    /** Rejects a request with more than one of the given parameters. The error quotes the whole query. */
    static void reject(Parameters parameters, String... exclusive) {
        int found = 0;
        for (String name : exclusive) {
            found += parameters.has(name) ? 1 : 0;
        }
        if (found > 1) {
            throw new HttpError(400, "Conflicting flags: " + parameters.encode() + "\n");
        }
    }
}
