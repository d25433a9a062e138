package dev.praetor.envoy.rbac;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** The key of a string that changes whenever the filters that enforce a service's intentions do. */
public record PolicyVersion(String service) implements Derived<String> {
    private static final int LENGTH = 32;

    @Override
    public String compute(Reader reader) {
        Authorization authorization = Authorization.read(reader, service);
        try {
            return digest(authorization.httpFilters());
        } catch (UnavailableException | EncodingException e) {
            // A JWT provider is invalid. TCP listeners do not use it, and HTTP listeners cannot be built.
            return digest(List.of(authorization.networkFilter()));
        }
    }

    private static String digest(List<Message> filters) {
        return Resource.sha256(filters.stream()
                        .map(filter -> filter.encode("envoy.config.listener.v3.Filter"))
                        .toList())
                .substring(0, LENGTH);
    }
}
