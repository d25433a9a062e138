package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.RouteService;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for the parent gateways of routes. */
final class Routes {

    private Routes() {}

    /** Returns the reference with its kind defaulted. */
    static ResourceReference withKind(ResourceReference reference, String kind) {
        return reference.kind().isEmpty()
                ? new ResourceReference(kind, reference.name(), reference.sectionName())
                : reference;
    }

    static @Nullable List<ResourceReference> normalizeParents(@Nullable List<ResourceReference> parents) {
        return EntryValidation.mapEach(parents, parent -> withKind(parent, APIGatewayConfigEntry.KIND));
    }

    /** A certificate belongs to the route's host names, so all services that name one must agree. */
    static void requireServices(List<? extends RouteService> services) {
        GatewayTLSSDSConfig first = null;
        for (RouteService service : services) {
            String subject = "service " + GoQuote.quote(service.name()) + ": ";
            LimitRules.require(subject + "Limits", service.limits());
            GatewayTLSSDSConfig certificate = service.certificate();
            if (certificate != null) {
                EntryValidation.require(
                        !certificate.certResource().isEmpty(), subject + "TLS.SDS needs a CertResource");
                EntryValidation.require(
                        first == null || first.equals(certificate),
                        subject + "TLS.SDS conflicts with that of another service of this route");
                first = certificate;
            }
        }
    }

    static void requireParents(@Nullable List<ResourceReference> parents) {
        Set<ResourceReference> seen = new HashSet<>();
        for (ResourceReference parent : orEmpty(parents)) {
            EntryValidation.require(
                    parent.kind().equals(APIGatewayConfigEntry.KIND),
                    "unsupported parent kind: " + GoQuote.quote(parent.kind()) + ", must be 'api-gateway'");
            EntryValidation.require(seen.add(parent), "route parents must be unique");
        }
    }
}
