package dev.praetor.envoy.gateway;

import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import java.util.List;

/**
 * Whether a list of instances is not empty. Reading it instead of the list avoids recomputation when health changes.
 */
record HasInstances(Key<List<Instance>> instances) implements Derived<Boolean> {
    @Override
    public Boolean compute(Reader reader) {
        return !reader.get(instances).isEmpty();
    }
}
