package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.gateway.LinkedService;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import java.util.HashSet;
import java.util.Set;

/** Rules for {@code terminating-gateway}. */
final class TerminatingRules {

    private TerminatingRules() {}

    static TerminatingGatewayConfigEntry validate(TerminatingGatewayConfigEntry entry) {
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        Set<String> names = new HashSet<>();
        for (LinkedService service : orEmpty(entry.services())) {
            String quoted = GoQuote.quote(service.name());
            EntryValidation.require(!service.name().isEmpty(), "Service name cannot be blank.");
            EntryValidation.require(
                    names.add(service.name()),
                    "Service " + quoted + " was specified more than once within a namespace");
            boolean none = service.certFile().isEmpty() && service.keyFile().isEmpty();
            boolean all = !service.certFile().isEmpty()
                    && !service.keyFile().isEmpty()
                    && !service.caFile().isEmpty();
            EntryValidation.require(
                    none || all,
                    "Service " + quoted + " must have a CertFile, CAFile, and KeyFile specified for TLS origination");
        }
        return entry;
    }
}
