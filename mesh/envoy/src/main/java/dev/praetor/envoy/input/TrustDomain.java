package dev.praetor.envoy.input;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;

/** The trust domain alone. Reading it instead of the roots avoids recomputation when the CA rotates. */
public record TrustDomain() implements Derived<String> {

    @Override
    public String compute(Reader reader) {
        return reader.get(new Input.Roots()).trustDomain();
    }
}
