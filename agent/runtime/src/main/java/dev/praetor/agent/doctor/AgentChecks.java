package dev.praetor.agent.doctor;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiry;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.base.pki.ExpiryThresholds;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The checks of {@code doctor} that concern one agent. Pure.
 *
 * @param hasGossipKey whether the agent's LAN pool has a keyring
 * @param reachesServers whether this is a client agent to which a server has responded. An expired certificate then
 *     explains nothing that the server reported.
 */
record AgentChecks(
        RuntimeConfig config,
        List<CertificateExpiry> certificates,
        boolean hasGossipKey,
        boolean reachesServers,
        DiskUsage disk,
        Instant now) {
    List<Observation> findings() {
        List<Observation> findings =
                new ArrayList<>(List.of(DiskUsage.check(List.of(disk)), checkCertificates(), tls(), gossip(), acl()));
        if (config.deniesMeshWithoutAcls()) {
            findings.add(Problem.MESH_DENIES_WITHOUT_ACLS.observed(
                    "Proxies on " + config.node().name()
                            + " deny connections that no intention allows, because acl.default_policy is \"deny\","
                            + " even though ACLs are disabled"));
        }
        return findings;
    }

    private Observation checkCertificates() {
        String node = config.node().name();
        for (CertificateExpiry each : certificates) {
            if (now.isBefore(each.notBefore())) {
                return Problem.CERTIFICATE_NOT_YET_VALID.observed(
                        describe(each) + " is not valid until " + each.notBefore(), replaceable(each));
            }
        }
        CertificateExpiry first = certificates.stream()
                .min(Comparator.comparing(CertificateExpiry::notAfter))
                .orElse(null);
        if (first == null) {
            return Observation.ok("certificates", node + " has no certificate files");
        }
        if (!now.isAfter(first.notAfter())) {
            return checkRemainingTime(first);
        }
        Problem problem =
                securesRpc(first) && !reachesServers ? Problem.RPC_CERTIFICATE_EXPIRED : Problem.CERTIFICATE_EXPIRED;
        return problem.observed(describe(first) + " expired at " + first.notAfter(), replaceable(first));
    }

    private Observation checkRemainingTime(CertificateExpiry first) {
        ExpiryThresholds thresholds = CertificateExpiryMonitor.thresholds(config);
        for (CertificateExpiry each : certificates.stream()
                .sorted(Comparator.comparing(CertificateExpiry::notAfter))
                .toList()) {
            String expires = describe(each) + " expires at " + each.notAfter();
            // The servers report the cluster CA.
            if (each.level(thresholds, now) != null && !each.clusterCa()) {
                return Problem.CERTIFICATE_EXPIRING.observed(expires, each.setting());
            }
            if (each.isRenewalOverdue(now)) {
                return Problem.RENEWAL_FAILING.observed(expires + ", and should have been renewed by now");
            }
        }
        return Observation.ok(
                "certificates",
                "No certificate has expired; " + describe(first) + " is the first to expire, at " + first.notAfter());
    }

    private String describe(CertificateExpiry certificate) {
        return certificate.setting() + " " + certificate.file() + " on "
                + config.node().name();
    }

    /** Returns the setting whose file the operator can replace, or nothing if the cluster provides it. */
    private static List<String> replaceable(CertificateExpiry certificate) {
        return certificate.automatic() || certificate.clusterCa() ? List.of() : List.of(certificate.setting());
    }

    private boolean securesRpc(CertificateExpiry certificate) {
        TlsConfig.Listener rpc = config.tls().internalRpc();
        return (rpc.verifyOutgoing() || rpc.verifyServerHostname())
                && List.of(rpc.certificateFile(), rpc.caFile(), rpc.caPath()).contains(certificate.file());
    }

    private Observation tls() {
        TlsConfig.Listener rpc = config.tls().internalRpc();
        List<String> missing = new ArrayList<>();
        if (config.node().server() && !rpc.verifyIncoming()) {
            missing.add("tls.internal_rpc.verify_incoming = true");
        }
        if (!rpc.verifyOutgoing() && !rpc.verifyServerHostname() && !AgentTls.enrolls(config)) {
            missing.add("tls.internal_rpc.verify_outgoing = true");
        }
        return missing.isEmpty()
                ? Observation.ok("tls", config.node().name() + " requires TLS between agents")
                : Problem.TLS_NOT_REQUIRED.observed(
                        config.node().name() + " does not require TLS between agents", missing);
    }

    private Observation gossip() {
        if (!config.get(GossipKeys.LAN_ENABLED)) {
            return Observation.ok("gossip", config.node().name() + " does not gossip");
        }
        if (!hasGossipKey) {
            return Problem.GOSSIP_UNENCRYPTED.observed("Gossip is not encrypted");
        }
        return config.get(GossipKeys.ENCRYPT_VERIFY_INCOMING) && config.get(GossipKeys.ENCRYPT_VERIFY_OUTGOING)
                ? Observation.ok("gossip", "Gossip is encrypted")
                : Problem.GOSSIP_ENCRYPTION_OPTIONAL.observed(
                        config.node().name() + " still allows unencrypted gossip");
    }

    private Observation acl() {
        return config.get(AclKeys.ENABLED)
                ? Observation.ok(
                        "acl",
                        "ACLs are enabled, with the default policy " + (config.allowsByDefault() ? "allow" : "deny"))
                : Problem.ACLS_DISABLED.observed("ACLs are disabled");
    }
}
