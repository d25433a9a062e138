package dev.praetor.client.services;

import dev.praetor.client.Instance;
import dev.praetor.client.Pick;
import java.net.URI;

/** An instance and its call statistics, which survive changes to its tags or weight. */
record Load(Instance instance, InstanceStats stats) {

    /** Counts a call as in flight until the returned pick is closed. */
    Pick pick() {
        stats.begin();
        return new CountedPick(this);
    }

    /** Uses a plain flag instead of an atomic one so that escape analysis can remove the allocation. */
    private static final class CountedPick implements Pick {

        private final Load load;
        private boolean closed;

        CountedPick(Load load) {
            this.load = load;
        }

        @Override
        public Instance instance() {
            return load.instance;
        }

        @Override
        public URI uri(String path) {
            return load.instance.uri(path);
        }

        @Override
        public void unreachable() {
            load.stats.markUnreachable();
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                load.stats.end();
            }
        }
    }
}
