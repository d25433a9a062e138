package dev.praetor.model.config;

import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverConfigEntryCodec;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntryCodec;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntryCodec;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ExportedServicesConfigEntryCodec;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntryCodec;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryCodec;
import dev.praetor.model.config.entry.SamenessGroupConfigEntry;
import dev.praetor.model.config.entry.SamenessGroupConfigEntryCodec;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryCodec;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntryCodec;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntryCodec;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntryCodec;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntryCodec;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntryCodec;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntryCodec;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntryCodec;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntryCodec;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.JWTProviderConfigEntryCodec;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryCodec;
import dev.praetor.model.wire.Codec;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The config entry kinds and their codecs. */
public enum EntryKind {
    SERVICE_DEFAULTS(ServiceConfigEntry.KIND, ServiceConfigEntryCodec.INSTANCE),
    PROXY_DEFAULTS(ProxyConfigEntry.KIND, ProxyConfigEntryCodec.INSTANCE),
    SERVICE_ROUTER(ServiceRouterConfigEntry.KIND, ServiceRouterConfigEntryCodec.INSTANCE),
    SERVICE_SPLITTER(ServiceSplitterConfigEntry.KIND, ServiceSplitterConfigEntryCodec.INSTANCE),
    SERVICE_RESOLVER(ServiceResolverConfigEntry.KIND, ServiceResolverConfigEntryCodec.INSTANCE),
    INGRESS_GATEWAY(IngressGatewayConfigEntry.KIND, IngressGatewayConfigEntryCodec.INSTANCE),
    TERMINATING_GATEWAY(TerminatingGatewayConfigEntry.KIND, TerminatingGatewayConfigEntryCodec.INSTANCE),
    SERVICE_INTENTIONS(ServiceIntentionsConfigEntry.KIND, ServiceIntentionsConfigEntryCodec.INSTANCE),
    MESH(MeshConfigEntry.KIND, MeshConfigEntryCodec.INSTANCE),
    EXPORTED_SERVICES(ExportedServicesConfigEntry.KIND, ExportedServicesConfigEntryCodec.INSTANCE),
    SAMENESS_GROUP(SamenessGroupConfigEntry.KIND, SamenessGroupConfigEntryCodec.INSTANCE),
    API_GATEWAY(APIGatewayConfigEntry.KIND, APIGatewayConfigEntryCodec.INSTANCE),
    BOUND_API_GATEWAY(BoundAPIGatewayConfigEntry.KIND, BoundAPIGatewayConfigEntryCodec.INSTANCE),
    HTTP_ROUTE(HTTPRouteConfigEntry.KIND, HTTPRouteConfigEntryCodec.INSTANCE),
    TCP_ROUTE(TCPRouteConfigEntry.KIND, TCPRouteConfigEntryCodec.INSTANCE),
    INLINE_CERTIFICATE(InlineCertificateConfigEntry.KIND, InlineCertificateConfigEntryCodec.INSTANCE),
    FILE_SYSTEM_CERTIFICATE(FileSystemCertificateConfigEntry.KIND, FileSystemCertificateConfigEntryCodec.INSTANCE),
    JWT_PROVIDER(JWTProviderConfigEntry.KIND, JWTProviderConfigEntryCodec.INSTANCE);

    private static final Map<String, EntryKind> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(EntryKind::text, Function.identity()));

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // codecs hold no state
    private final Codec<ConfigEntry> codec;

    @SuppressWarnings("unchecked") // entries of a kind are of its codec's type
    EntryKind(String text, Codec<? extends ConfigEntry> codec) {
        this.text = text;
        this.codec = (Codec<ConfigEntry>) codec;
    }

    /** Returns the kind with this name, or {@code null} if there is none. */
    public static @Nullable EntryKind of(String text) {
        return BY_NAME.get(text);
    }

    public static EntryKind of(ConfigEntry entry) {
        EntryKind kind = of(entry.kind());
        if (kind == null) {
            throw new IllegalArgumentException("unknown config entry kind " + entry.kind());
        }
        return kind;
    }

    public static List<String> names() {
        return Stream.of(values()).map(EntryKind::text).toList();
    }

    /** Returns the name, such as {@code service-defaults}. */
    public String text() {
        return text;
    }

    /** Returns the codec for the bare entry. Unlike {@link AnyEntryCodec}, it writes no kind prefix in msgpack. */
    public Codec<ConfigEntry> codec() {
        return codec;
    }
}
