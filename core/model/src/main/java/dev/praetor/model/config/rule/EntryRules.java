package dev.praetor.model.config.rule;

import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.SamenessGroupConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;

/** Validates and normalizes a config entry before it is written. */
public final class EntryRules {

    private EntryRules() {}

    /**
     * Returns the entry with defaults filled in and case-insensitive values normalized.
     *
     * @throws EntryException if the entry is invalid
     */
    public static ConfigEntry validate(ConfigEntry entry) {
        ConfigEntry normalized = validateKind(entry);
        EntryValidation.require(!normalized.name().isEmpty(), "serviceName is required");
        return normalized;
    }

    /**
     * Like {@link #validate}, for intentions written by ID through the legacy API.
     *
     * @throws EntryException if the entry is invalid
     */
    public static ServiceIntentionsConfigEntry validateLegacy(ServiceIntentionsConfigEntry intentions) {
        return IntentionRules.validate(intentions, true);
    }

    private static ConfigEntry validateKind(ConfigEntry entry) {
        return switch (entry) {
            case ServiceConfigEntry service -> ServiceDefaultsRules.validate(service);
            case ProxyConfigEntry proxies -> ProxyDefaultsRules.validate(proxies);
            case MeshConfigEntry mesh -> MeshRules.validate(mesh);
            case ExportedServicesConfigEntry exports -> ExportRules.validate(exports);
            case SamenessGroupConfigEntry group ->
                throw new EntryException("sameness-groups are an enterprise-only feature");
            case ServiceRouterConfigEntry router -> RouterRules.validate(router);
            case ServiceSplitterConfigEntry splitter -> SplitterRules.validate(splitter);
            case ServiceResolverConfigEntry resolver -> ResolverRules.validate(resolver);
            case IngressGatewayConfigEntry gateway -> IngressRules.validate(gateway);
            case TerminatingGatewayConfigEntry gateway -> TerminatingRules.validate(gateway);
            case APIGatewayConfigEntry gateway -> ApiGatewayRules.validate(gateway);
            case HTTPRouteConfigEntry route -> HttpRouteRules.validate(route);
            case TCPRouteConfigEntry route -> TcpRouteRules.validate(route);
            case InlineCertificateConfigEntry certificate -> CertificateRules.validate(certificate);
            case FileSystemCertificateConfigEntry certificate -> CertificateRules.validate(certificate);
            case ServiceIntentionsConfigEntry intentions -> IntentionRules.validate(intentions, false);
            case JWTProviderConfigEntry provider -> ProviderRules.validate(provider);
            default -> entry;
        };
    }
}
