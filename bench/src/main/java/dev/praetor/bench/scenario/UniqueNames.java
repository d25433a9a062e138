package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;

/** Requests that each use a new key or path. Not thread-safe. */
final class UniqueNames implements Costly.Subject {

    private int nextName = 2;

    @Override
    public Cost measure(Target target, int names, Duration time) throws IOException {
        int first = nextName;
        nextName += names;
        return new Trials(names, Duration.ZERO).measure(target, number -> request(first + number));
    }

    /** Returns the request for a name: a key for even numbers and an unknown path for odd ones. */
    static byte[] request(int name) {
        return Requests.get((name % 2 == 0 ? "/v1/kv/bench/unseen/" : "/v1/bench-unseen/") + name);
    }
}
