package dev.praetor.agent.autoconfig;

import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.connect.SignedResponse;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.RaftIndex;

/** Converts the parts of an {@code AutoConfigResponse}. Pure. */
final class AutoConfigResponses {

    private AutoConfigResponses() {}

    /** Sets the certificate, with its private key if it has one. */
    static Message setCertificate(Message response, IssuedCert issued) {
        return response.set(
                "Certificate",
                new Message()
                        .set("SerialNumber", issued.serialNumber())
                        .set("CertPEM", issued.certPem())
                        .set("PrivateKeyPEM", issued.privateKeyPem())
                        .set("Agent", issued.agent())
                        .set("AgentURI", issued.agentUri())
                        .set("ValidAfter", issued.validAfter().toString())
                        .set("ValidBefore", issued.validBefore().toString())
                        .set("RaftIndex", encode(issued.raftIndex())));
    }

    static Message setRoots(Message response, IndexedCARoots roots) {
        return response.set(
                "CARoots",
                new Message()
                        .set("ActiveRootID", roots.activeRootId())
                        .set("TrustDomain", roots.trustDomain())
                        .set(
                                "Roots",
                                roots.all().stream()
                                        .map(AutoConfigResponses::encode)
                                        .toList())
                        .set(
                                "QueryMeta",
                                new Message()
                                        .set(
                                                "Index",
                                                Long.toUnsignedString(
                                                        roots.meta().index()))));
    }

    private static Message encode(CARoot root) {
        return new Message()
                .set("ID", root.id())
                .set("Name", root.name())
                .set("SerialNumber", Long.toUnsignedString(root.serialNumber()))
                .set("SigningKeyID", root.signingKeyId())
                .set("ExternalTrustDomain", root.externalTrustDomain())
                .set("NotBefore", root.notBefore().toString())
                .set("NotAfter", root.notAfter().toString())
                .set("RootCert", root.rootCert())
                .set("IntermediateCerts", root.intermediates())
                .set("Active", root.active())
                .set("PrivateKeyType", root.privateKeyType())
                .set("PrivateKeyBits", Long.toString(root.privateKeyBits()))
                .set("RaftIndex", encode(root.raftIndex()));
    }

    private static Message encode(RaftIndex index) {
        return new Message()
                .set("CreateIndex", Long.toUnsignedString(index.createIndex()))
                .set("ModifyIndex", Long.toUnsignedString(index.modifyIndex()));
    }

    /** Extracts what an agent needs to use and renew its certificate. */
    static SignedResponse certificates(Message response) {
        Message issued = response.message("Certificate");
        Message roots = response.message("CARoots");
        return new SignedResponse(
                new IssuedCertBuilder()
                        .certPem(issued.text("CertPEM"))
                        .privateKeyPem(issued.text("PrivateKeyPEM"))
                        .serialNumber(issued.text("SerialNumber"))
                        .agent(issued.text("Agent"))
                        .agentUri(issued.text("AgentURI"))
                        .validAfter(issued.time("ValidAfter"))
                        .validBefore(issued.time("ValidBefore"))
                        .build(),
                new IndexedCARoots(
                        roots.text("ActiveRootID"),
                        roots.text("TrustDomain"),
                        roots.list("Roots", Message.class).stream()
                                .map(root -> new CARootBuilder()
                                        .id(root.text("ID"))
                                        .signingKeyId(root.text("SigningKeyID"))
                                        .rootCert(root.text("RootCert"))
                                        .active(root.flag("Active"))
                                        .build())
                                .toList(),
                        QueryMetaCodec.ZERO),
                response.list("ExtraCACertificates", String.class),
                "",
                response.message("Config").message("TLS").flag("VerifyServerHostname"));
    }

    /** Returns the settings as a JSON configuration file. It can turn TLS verification on, but never off. */
    static byte[] configFile(Message response) {
        Message config = response.message("Config");
        Message acl = config.message("ACL");
        Message tls = config.message("TLS");
        Message gossip = config.message("Gossip");
        Message file = new Message()
                .setIfPresent("datacenter", config.text("Datacenter"))
                .setIfPresent("primary_datacenter", config.text("PrimaryDatacenter"))
                .set("retry_join", gossip.list("RetryJoinLAN", String.class))
                .set(
                        "acl",
                        new Message()
                                .setIfPresent("enabled", acl.flag("Enabled"))
                                .setIfPresent("policy_ttl", acl.text("PolicyTTL"))
                                .setIfPresent("role_ttl", acl.text("RoleTTL"))
                                .setIfPresent("token_ttl", acl.text("TokenTTL"))
                                .setIfPresent("down_policy", acl.text("DownPolicy"))
                                .setIfPresent("default_policy", acl.text("DefaultPolicy"))
                                .setIfPresent("enable_key_list_policy", acl.flag("EnableKeyListPolicy"))
                                .set(
                                        "tokens",
                                        new Message()
                                                .setIfPresent(
                                                        "agent",
                                                        acl.message("Tokens").text("Agent"))))
                .set(
                        "tls",
                        new Message()
                                .set(
                                        "defaults",
                                        new Message()
                                                .setIfPresent("tls_cipher_suites", tls.text("CipherSuites"))
                                                .setIfPresent(
                                                        "tls_min_version", minimumVersion(tls.text("MinVersion"))))
                                .set(
                                        "internal_rpc",
                                        new Message()
                                                .setIfPresent(
                                                        "verify_server_hostname", tls.flag("VerifyServerHostname"))));
        if (gossip.has("Encryption")) {
            Message encryption = gossip.message("Encryption");
            file.setIfPresent("encrypt", encryption.text("Key"))
                    .set("encrypt_verify_incoming", encryption.flag("VerifyIncoming"))
                    .set("encrypt_verify_outgoing", encryption.flag("VerifyOutgoing"));
        }
        return file.toJson();
    }

    /** The protocol uses the old spelling, such as {@code tls12} for {@code TLSv1_2}. */
    private static String minimumVersion(String name) {
        return name.replace("tls1", "TLSv1_");
    }
}
