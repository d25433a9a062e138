package dev.praetor.agent.doctor;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.CertificateExpiry;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The checks of {@code doctor} that concern one agent. Pure.
 *
 * @param hasGossipKey whether the agent's LAN pool has a keyring
 */
record AgentChecks(
        RuntimeConfig config, List<CertificateExpiry> certificates, boolean hasGossipKey, DiskUsage disk, Instant now) {
    List<Finding> findings() {
        return List.of(DiskUsage.check(List.of(disk)), checkCertificates(), tls(), gossip(), acl());
    }

    private Finding checkCertificates() {
        String node = config.node().name();
        for (CertificateExpiry each : certificates) {
            if (now.isBefore(each.notBefore())) {
                return Finding.fail(
                        "certificates",
                        each.setting() + " " + each.file() + " on " + node + " is not valid until " + each.notBefore(),
                        "Check the clock; if it is right, replace " + each.setting() + " and run: praetor reload");
            }
        }
        CertificateExpiry first = certificates.stream()
                .min(Comparator.comparing(CertificateExpiry::notAfter))
                .orElse(null);
        if (first == null) {
            return Finding.ok("certificates", node + " has no certificate files");
        }
        String file = first.setting() + " " + first.file() + " on " + node;
        return now.isAfter(first.notAfter())
                ? Finding.fail(
                        "certificates",
                        file + " expired at " + first.notAfter(),
                        "Replace " + first.setting() + " and run: praetor reload")
                : Finding.ok(
                        "certificates",
                        "No certificate has expired; " + file + " is the first to expire, at " + first.notAfter());
    }

    private Finding tls() {
        TlsConfig.Listener rpc = config.tls().internalRpc();
        List<String> missing = new ArrayList<>();
        if (config.node().server() && !rpc.verifyIncoming()) {
            missing.add("tls.internal_rpc.verify_incoming = true");
        }
        if (!rpc.verifyOutgoing() && !rpc.verifyServerHostname() && !AgentTls.enrolls(config)) {
            missing.add("tls.internal_rpc.verify_outgoing = true");
        }
        return missing.isEmpty()
                ? Finding.ok("tls", config.node().name() + " requires TLS between agents")
                : Finding.warn(
                        "tls",
                        config.node().name() + " does not require TLS between agents",
                        "Install certificates and set " + String.join(" and ", missing));
    }

    private Finding gossip() {
        if (!hasGossipKey) {
            return Finding.warn(
                    "gossip", "Gossip is not encrypted", "Set encrypt on every agent to one key from: praetor keygen");
        }
        return config.get(GossipKeys.ENCRYPT_VERIFY_INCOMING) && config.get(GossipKeys.ENCRYPT_VERIFY_OUTGOING)
                ? Finding.ok("gossip", "Gossip is encrypted")
                : Finding.warn(
                        "gossip",
                        config.node().name() + " still allows unencrypted gossip",
                        "Set encrypt_verify_incoming = true and encrypt_verify_outgoing = true");
    }

    private Finding acl() {
        return config.get(AclKeys.ENABLED)
                ? Finding.ok(
                        "acl",
                        "ACLs are enabled, with the default policy " + (config.allowsByDefault() ? "allow" : "deny"))
                : Finding.warn(
                        "acl",
                        "ACLs are disabled",
                        "Set acl { enabled = true, default_policy = \"deny\" } and run: praetor acl bootstrap");
    }
}
