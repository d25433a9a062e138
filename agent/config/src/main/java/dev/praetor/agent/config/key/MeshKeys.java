package dev.praetor.agent.config.key;

import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Settings for the service mesh, peering and federation. */
public final class MeshKeys {

    static final KeyGroup KEYS = new KeyGroup("Service mesh", Scope.AGREE);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();
    private static final String SET_CA = "run praetor connect ca set-config";

    public static final Key<Boolean> ENABLED =
            KEYS.flag("connect.enabled", true, "ConnectEnabled").doc("Enables the service mesh and its CA.");
    public static final Key<String> CA_PROVIDER = KEYS.text("connect.ca_provider", "", "ConnectCAProvider")
            .seed(SET_CA)
            .doc("Initial CA provider, such as `vault`. Empty selects the built-in CA.");
    public static final Key<Map<String, Object>> CA_CONFIG =
            KEYS.object("connect.ca_config", Kind.ANY).seed(SET_CA).doc("Initial settings of the CA provider.");
    public static final Key<List<String>> CA_CREDENTIAL_DIRS = KEYS.strings("connect.ca_credential_dirs", List.of())
            .doc("Additional directories for the Vault provider's credential files.");
    public static final Key<Boolean> WAN_FEDERATION = KEYS.flag(
                    "connect.enable_mesh_gateway_wan_federation", false, "ConnectMeshGatewayWANFederationEnabled")
            .doc("Routes WAN federation through mesh gateways.");
    public static final Key<String> VIRTUAL_IP_CIDR_V4 = RELOADABLE
            .text("connect.virtual_ip_cidr_v4", "240.0.0.0/4")
            .scope(Scope.CLUSTER)
            .doc("IPv4 range for the [virtual IPs](../mesh/transparent-proxy.md#virtual-ips) of new services.");
    public static final Key<String> VIRTUAL_IP_CIDR_V6 = RELOADABLE
            .text("connect.virtual_ip_cidr_v6", "2000::ffff:0:0/96")
            .scope(Scope.CLUSTER)
            .doc("IPv6 range for the virtual IPs of new services.");
    public static final Key<List<String>> PRIMARY_GATEWAYS = KEYS.strings("primary_gateways", List.of())
            .scope(Scope.LOCAL)
            .doc("Mesh gateways through which a secondary datacenter joins the primary.");
    public static final Key<Duration> PRIMARY_GATEWAYS_INTERVAL = KEYS.duration(
                    "primary_gateways_interval", ofSeconds(30), "PrimaryGatewaysInterval")
            .scope(Scope.LOCAL)
            .nonPositive(NonPositive.DEFAULT)
            .doc("Delay between joins through `primary_gateways`, unless `retry_interval_wan` is shorter.");
    public static final Key<Boolean> PEERING_ENABLED =
            KEYS.flag("peering.enabled", true, "PeeringEnabled").doc("Enables cluster peering.");
    public static final Key<String> DEFAULT_INTENTION_POLICY = KEYS.text(
                    "default_intention_policy", "", "DefaultIntentionPolicy")
            .doc("Decision if no intention matches: `allow` or `deny`. Defaults to `acl.default_policy`, even"
                    + " without ACLs.");
    public static final Key<List<Map<String, Object>>> BOOTSTRAP_ENTRIES = KEYS.objects(
                    "config_entries.bootstrap", Kind.ENTRIES)
            .seed("run praetor config write")
            .doc("Config entries that the leader creates if they are missing.");
    public static final Key<Boolean> ENABLE_CENTRAL_SERVICE_CONFIG = KEYS.flag(
                    "enable_central_service_config", true, "EnableCentralServiceConfig")
            .scope(Scope.LOCAL)
            .doc("Merges `proxy-defaults` and `service-defaults` into local proxies and gateways.");
    public static final Key<Integer> SIDECAR_MIN_PORT = KEYS.integer(
                    "ports.sidecar_min_port", 21_000, "ConnectSidecarMinPort")
            .scope(Scope.LOCAL)
            .doc("First port for sidecars that are defined without one.");
    public static final Key<Integer> SIDECAR_MAX_PORT = KEYS.integer(
                    "ports.sidecar_max_port", 21_255, "ConnectSidecarMaxPort")
            .scope(Scope.LOCAL)
            .doc("Last port for sidecars that are defined without one.");
    public static final Key<Integer> EXPOSE_MIN_PORT = KEYS.integer("ports.expose_min_port", 21_500, "ExposeMinPort")
            .scope(Scope.LOCAL)
            .doc("First port for listeners that expose checks.");
    public static final Key<Integer> EXPOSE_MAX_PORT = KEYS.integer("ports.expose_max_port", 21_755, "ExposeMaxPort")
            .scope(Scope.LOCAL)
            .doc("Last port for listeners that expose checks.");
    public static final Key<Boolean> ENABLE_XDS_LOAD_BALANCING = KEYS.flag(
                    "performance.enable_xds_load_balancing", true, "EnableXDSLoadBalancing")
            .doc("Spreads xDS streams across the servers.");
    public static final Key<Double> XDS_UPDATE_MAX_PER_SECOND = RELOADABLE
            .decimal("xds.update_max_per_second", 0, "XDSUpdateRateLimit")
            .scope(Scope.LOCAL)
            .doc("Rate limit for proxy updates. 0 or less means no limit.");

    private MeshKeys() {}
}
