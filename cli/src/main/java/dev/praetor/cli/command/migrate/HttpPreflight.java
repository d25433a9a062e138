package dev.praetor.cli.command.migrate;

import dev.praetor.agent.config.ReportedSettings;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.migration.preflight.LanAgent;
import dev.praetor.migration.preflight.Preflight;
import dev.praetor.migration.preflight.Warnings;
import dev.praetor.migration.settings.SettingsComparison;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServiceListCodec;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the preflight through an agent's HTTP API, with GET requests only. */
record HttpPreflight(ConsulClient agent, Terminal terminal) {
    private static final String RETRY = "Use a management token, and check that Consul has a leader";

    @FunctionalInterface
    private interface Check {
        Finding run() throws ClientException;
    }

    /**
     * Runs the checks.
     *
     * @param config the new servers' configuration, if it is known
     * @throws ClientException if the agent is unreachable or rejects the token
     */
    List<Finding> run(@Nullable RuntimeConfig config) throws ClientException {
        Map<String, @Nullable Object> description = object("/v1/agent/self");
        Map<String, @Nullable Object> self = Fields.object(description.get("Config"));
        List<LanAgent> agents = lanAgents(list("/v1/agent/members"));
        List<LanAgent> wanPool = lanAgents(
                agent.get(new Target("/v1/agent/members").with("wan", "1")).objects());
        Finding version = Preflight.version(agents, wanPool);
        List<RaftServer> peers;
        try {
            peers = peers();
        } catch (ClientException e) {
            // Every other request would wait for a leader too.
            return List.of(version, Finding.fail("servers", "Cannot read the Raft peers: " + e.getMessage(), RETRY));
        }
        List<Finding> findings =
                new ArrayList<>(List.of(version, Preflight.servers(agents, peers), Preflight.standbys(agents)));
        findings.addAll(SnapshotChecks.run(agent, terminal, agents, config));
        findings.addAll(List.of(
                attempt("ca", "fail", this::ca),
                attempt("federation", "fail", () -> Preflight.federation(gatewayMeta())),
                attempt(
                        "topology",
                        "fail",
                        () -> Preflight.topology(
                                peersThroughGateways(),
                                enrolls(Fields.object(description.get("DebugConfig")))
                                        && caProvider().equals("consul")
                                        && isSecondary(self))),
                attempt("sessions", "warn", () -> Warnings.sessions(agents, sessionNodes())),
                attempt(
                        "mesh",
                        "warn",
                        () -> Warnings.mesh(jwtDestinations(), caProvider().equals("consul") && isSecondary(self))),
                attempt("services", "warn", () -> Warnings.services(registrations(agents))),
                attempt("locality", "warn", () -> Warnings.locality(nodes(), names(agents))),
                attempt("addresses", "warn", () -> Warnings.addresses(agents, dialingPeers(), proxyNodes()))));
        return List.copyOf(findings);
    }

    /** Compares the new servers' configuration with the agent's, if that is one of Consul's servers. */
    Finding settings(String directory, RuntimeConfig config) {
        return attempt(SettingsComparison.ID, "fail", () -> {
            Map<String, @Nullable Object> description = object("/v1/agent/self");
            String name = Fields.text(Fields.object(description.get("Config")), "NodeName");
            if (lanAgents(list("/v1/agent/members")).stream()
                    .noneMatch(
                            member -> member.isConsulServer() && member.name().equals(name))) {
                return Finding.warn(
                        SettingsComparison.ID,
                        "Not compared, because " + name + " is not a Consul server",
                        "Repeat this command with the -http-addr of a Consul server, or on its machine");
            }
            return SettingsComparison.of(
                    Map.of(name, ReportedSettings.parse(description.get("DebugConfig"))),
                    Map.of("the new servers (" + directory + ")", ReportedSettings.of(config)),
                    false);
        });
    }

    private List<ServerRegistrations> registrations(List<LanAgent> agents) throws ClientException {
        List<ServerRegistrations> found = new ArrayList<>();
        for (LanAgent server : agents.stream().filter(LanAgent::isConsulServer).toList()) {
            NodeServiceList services =
                    decode(new Target("/v1/catalog/node-services/", server.name()), NodeServiceListCodec.INSTANCE);
            List<HealthCheck> checks =
                    decode(new Target("/v1/health/node/", server.name()), Codecs.list(HealthCheckCodec.INSTANCE));
            found.add(ServerRegistrations.of(server.name(), services.servicesOf(server.name()), checks));
        }
        return found;
    }

    private List<Node> nodes() throws ClientException {
        return decode(new Target("/v1/catalog/nodes"), Codecs.list(NodeCodec.INSTANCE));
    }

    private static Set<String> names(List<LanAgent> agents) {
        return agents.stream().map(LanAgent::name).collect(Collectors.toSet());
    }

    private <T> T decode(Target path, Codec<T> codec) throws ClientException {
        try {
            return unfiltered(path).decode(codec);
        } catch (JsonException e) {
            throw new ClientException("invalid response from " + path + ": " + e.getMessage());
        }
    }

    private AgentResponse unfiltered(Target path) throws ClientException {
        AgentResponse response = agent.get(path);
        if (response.isFilteredByAcls()) {
            throw new ClientException("ACLs hide part of " + path + "; use a management token");
        }
        return response;
    }

    private static Finding attempt(String id, String levelOnError, Check check) {
        try {
            return check.run();
        } catch (ClientException e) {
            return new Finding(id, levelOnError, "Not checked: " + e.getMessage(), RETRY);
        }
    }

    private static List<LanAgent> lanAgents(List<Map<String, @Nullable Object>> members) {
        return members.stream().map(HttpPreflight::lanAgent).toList();
    }

    private static LanAgent lanAgent(Map<String, @Nullable Object> member) {
        Map<String, @Nullable Object> tags = Fields.object(member.get("Tags"));
        MemberStatus status = Stream.of(MemberStatus.values())
                .filter(each -> Fields.number(member, "Status").equals(Integer.toString(each.number())))
                .findFirst()
                .orElse(MemberStatus.NONE);
        return new LanAgent(
                Fields.text(member, "Name"),
                tags.keySet().stream().collect(Collectors.toMap(key -> key, key -> Fields.text(tags, key))),
                status);
    }

    private List<RaftServer> peers() throws ClientException {
        return Fields.objects(object("/v1/operator/raft/configuration").get("Servers")).stream()
                .map(peer -> new RaftServer(
                        Fields.text(peer, "ID"),
                        Fields.text(peer, "Node"),
                        Fields.text(peer, "Address"),
                        Fields.flag(peer, "Leader"),
                        Fields.text(peer, "ProtocolVersion"),
                        Fields.flag(peer, "Voter"),
                        0))
                .toList();
    }

    private Finding ca() throws ClientException {
        Map<String, @Nullable Object> ca = object("/v1/connect/ca/configuration");
        String provider = Fields.text(ca, "Provider");
        Finding support = Preflight.ca(provider);
        return provider.equals("vault")
                ? Warnings.vaultLogin(Fields.object(ca.get("Config"))).orElse(support)
                : support;
    }

    private String caProvider() throws ClientException {
        return Fields.text(object("/v1/connect/ca/configuration"), "Provider");
    }

    private List<Map<String, @Nullable Object>> gatewayMeta() throws ClientException {
        return list("/v1/internal/federation-states").stream()
                .flatMap(state -> Fields.objects(state.get("MeshGateways")).stream())
                .map(gateway ->
                        Fields.object(Fields.object(gateway.get("Service")).get("Meta")))
                .toList();
    }

    private boolean peersThroughGateways() throws ClientException {
        return list("/v1/config/mesh").stream()
                .anyMatch(mesh -> Fields.flag(Fields.object(mesh.get("Peering")), "PeerThroughMeshGateways"));
    }

    /** Returns whether the agent, as a client or a server, uses auto-encrypt or auto-config. */
    private static boolean enrolls(Map<String, @Nullable Object> config) {
        Map<String, @Nullable Object> autoConfig = Fields.object(config.get("AutoConfig"));
        return Fields.flag(config, "AutoEncryptTLS")
                || Fields.flag(config, "AutoEncryptAllowTLS")
                || Fields.flag(autoConfig, "Enabled")
                || Fields.flag(Fields.object(autoConfig.get("Authorizer")), "Enabled");
    }

    private Set<String> sessionNodes() throws ClientException {
        return list("/v1/session/list").stream()
                .map(session -> Fields.text(session, "Node"))
                .collect(Collectors.toSet());
    }

    private List<String> jwtDestinations() throws ClientException {
        return list("/v1/config/service-intentions").stream()
                .filter(HttpPreflight::requiresJwt)
                .map(entry -> Fields.text(entry, "Name"))
                .toList();
    }

    private static boolean requiresJwt(Map<String, @Nullable Object> entry) {
        return entry.get("JWT") != null
                || Fields.objects(entry.get("Sources")).stream()
                        .flatMap(source -> Fields.objects(source.get("Permissions")).stream())
                        .anyMatch(permission -> permission.get("JWT") != null);
    }

    /** A client agent need not know the primary, but a secondary's built-in CA always has an intermediate. */
    private boolean isSecondary(Map<String, @Nullable Object> self) throws ClientException {
        String primary = Fields.text(self, "PrimaryDatacenter");
        if (!primary.isEmpty() && !primary.equals(Fields.text(self, "Datacenter"))) {
            return true;
        }
        return !Fields.flag(self, "Server")
                && get("/v1/catalog/datacenters") instanceof List<?> datacenters
                && datacenters.size() > 1
                && Fields.objects(object("/v1/connect/ca/roots").get("Roots")).stream()
                        .anyMatch(root ->
                                !Fields.strings(root, "IntermediateCerts").isEmpty());
    }

    private List<String> dialingPeers() throws ClientException {
        return list("/v1/peerings").stream()
                .filter(peering ->
                        Fields.strings(peering, "PeerServerAddresses").isEmpty())
                .map(peering -> Fields.text(peering, "Name"))
                .toList();
    }

    private Set<String> proxyNodes() throws ClientException {
        return list("/v1/internal/ui/services").stream()
                .filter(service -> !Fields.text(service, "Kind").isEmpty()
                        && Fields.text(service, "PeerName").isEmpty())
                .flatMap(service -> Fields.strings(service, "Nodes").stream())
                .collect(Collectors.toSet());
    }

    private Map<String, @Nullable Object> object(String path) throws ClientException {
        return Fields.object(get(path));
    }

    private List<Map<String, @Nullable Object>> list(String path) throws ClientException {
        return Fields.objects(get(path));
    }

    /** Returns null for a disabled feature. */
    private @Nullable Object get(String path) throws ClientException {
        AgentResponse response = unfiltered(new Target(path));
        ErrorCode error = response.errorCode();
        return error == ErrorCode.MESH_DISABLED || error == ErrorCode.PEERING_DISABLED ? null : response.json();
    }
}
