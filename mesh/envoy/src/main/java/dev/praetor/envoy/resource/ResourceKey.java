package dev.praetor.envoy.resource;

import dev.praetor.base.go.GoQuote;
import java.util.Locale;

/** The key of an xDS resource, whose type and name are known without computing it. */
public interface ResourceKey extends Derived<Resource> {

    ResourceType type();

    String name();

    @Override
    default String describe() {
        return type().name().toLowerCase(Locale.ROOT) + " " + GoQuote.quote(name());
    }
}
