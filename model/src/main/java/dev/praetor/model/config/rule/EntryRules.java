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
    public static ConfigEntry checked(ConfigEntry entry) {
        ConfigEntry checked = ofKind(entry);
        EntryValidation.require(!checked.name().isEmpty(), "serviceName is required");
        return checked;
    }

    /**
     * Like {@link #checked}, for intentions written by ID through the legacy API.
     *
     * @throws EntryException if the entry is invalid
     */
    public static ServiceIntentionsConfigEntry checkedWithIds(ServiceIntentionsConfigEntry intentions) {
        return IntentionRules.checked(intentions, true);
    }

    private static ConfigEntry ofKind(ConfigEntry entry) {
        return switch (entry) {
            case ServiceConfigEntry service -> ServiceDefaultsRules.checked(service);
            case ProxyConfigEntry proxies -> ProxyDefaultsRules.checked(proxies);
            case MeshConfigEntry mesh -> MeshRules.checked(mesh);
            case ExportedServicesConfigEntry exports -> ExportRules.checked(exports);
            case SamenessGroupConfigEntry group ->
                throw new EntryException("sameness-groups are an enterprise-only feature");
            case ServiceRouterConfigEntry router -> RouterRules.checked(router);
            case ServiceSplitterConfigEntry splitter -> SplitterRules.checked(splitter);
            case ServiceResolverConfigEntry resolver -> ResolverRules.checked(resolver);
            case IngressGatewayConfigEntry gateway -> IngressRules.checked(gateway);
            case TerminatingGatewayConfigEntry gateway -> TerminatingRules.checked(gateway);
            case APIGatewayConfigEntry gateway -> ApiGatewayRules.checked(gateway);
            case HTTPRouteConfigEntry route -> HttpRouteRules.checked(route);
            case TCPRouteConfigEntry route -> TcpRouteRules.checked(route);
            case InlineCertificateConfigEntry certificate -> CertificateRules.checked(certificate);
            case FileSystemCertificateConfigEntry certificate -> CertificateRules.checked(certificate);
            case ServiceIntentionsConfigEntry intentions -> IntentionRules.checked(intentions, false);
            case JWTProviderConfigEntry provider -> ProviderRules.checked(provider);
            default -> entry;
        };
    }
}
