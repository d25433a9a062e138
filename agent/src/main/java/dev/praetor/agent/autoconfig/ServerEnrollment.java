package dev.praetor.agent.autoconfig;

import dev.praetor.agent.config.AclConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Time;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.MethodTools;
import dev.praetor.server.settings.Enrollment;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Supplies a server's settings to the client agents that it enrolls. Thread-safe. */
public final class ServerEnrollment implements Enrollment {

    /** Anyone may send a request, and its token is parsed before the signature is verified. */
    private static final int MAX_REQUEST_BYTES = 128 * 1024;

    private final RuntimeConfig config;
    private final AgentTls tls;
    private final Pool lan;
    private final Executor blocking;
    private final @Nullable IntroTokens introTokens;

    /**
     * May block while fetching the keys of the intro tokens' issuer.
     *
     * @throws IllegalArgumentException if {@code auto_config.authorization} is invalid
     */
    public ServerEnrollment(RuntimeConfig config, AgentTls tls, Pool lan, Time time, Executor blocking) {
        this.config = config;
        this.tls = tls;
        this.lan = lan;
        this.blocking = blocking;
        try {
            this.introTokens = config.settings().flag("auto_config.authorization.enabled", false)
                    ? new IntroTokens(
                            config.settings(),
                            new MethodTools(time.clock(), time.timers(), ProxySettings.of(System.getenv())))
                    : null;
        } catch (MethodException e) {
            throw new IllegalArgumentException(
                    "auto_config.authorization.static has invalid configuration: " + e.text(), e);
        }
    }

    /** Returns whether a server enrolls client agents. */
    public static boolean isEnabled(RuntimeConfig config) {
        return config.settings().flag("auto_encrypt.allow_tls", false)
                || config.settings().flag("auto_config.authorization.enabled", false);
    }

    @Override
    public @Nullable TlsPolicy autoEncrypt() {
        return config.settings().flag("auto_encrypt.allow_tls", false)
                ? new TlsPolicy(tls.internalCas(), config.tls().internalRpc().verifyServerHostname())
                : null;
    }

    @Override
    public Reply<Bytes> autoConfig(Bytes encoded, Credentials credentials) {
        IntroTokens verifier = introTokens;
        if (verifier == null) {
            return Enrollment.NONE.autoConfig(encoded, credentials);
        }
        Message request = validated(encoded);
        String node = request.text("Node");
        String csr = request.text("CSR");
        // The token comes last, so that a rejected request leaves none behind.
        return Reply.by(blocking, () -> {
                    verifier.authorize(request.text("JWT"), node);
                    return new Message().set("ExtraCACertificates", tls.internalCas());
                })
                .then(response -> csr.isEmpty()
                        ? Reply.of(response)
                        : credentials
                                .certificate(node, csr)
                                .map(issued -> AutoConfigResponses.setCertificate(response, issued)))
                .then(response -> credentials.roots().map(roots -> AutoConfigResponses.setRoots(response, roots)))
                .then(response -> (config.acl().enabled() ? credentials.token(node) : Reply.of(""))
                        .map(token -> Schema.RESPONSE.encode(response.set("Config", settings(node, token)))));
    }

    private Message validated(Bytes encoded) {
        if (encoded.length() > MAX_REQUEST_BYTES) {
            throw new RpcException(
                    "the auto-config request has " + encoded.length() + " bytes, the limit is " + MAX_REQUEST_BYTES);
        }
        Message request = Schema.REQUEST.decode(encoded);
        String datacenter = request.text("Datacenter");
        if (!datacenter.isEmpty() && !datacenter.equals(config.node().datacenter())) {
            throw new RpcException("invalid datacenter " + GoQuote.quote(datacenter)
                    + " - agent auto configuration cannot target a remote datacenter");
        }
        if (!request.text("Segment").isEmpty() || !Set.of("", "default").contains(request.text("Partition"))) {
            throw new RpcException("network segments and admin partitions are not supported");
        }
        return request;
    }

    private Message settings(String node, String token) {
        AclConfig acl = config.acl();
        TlsConfig.Listener rpc = config.tls().internalRpc();
        return new Message()
                .set("Datacenter", config.node().datacenter())
                .set("PrimaryDatacenter", config.node().primaryDatacenter())
                .set("NodeName", node)
                .set("Gossip", gossip())
                .set(
                        "ACL",
                        new Message()
                                .set("Enabled", acl.enabled())
                                .set("PolicyTTL", GoDuration.format(acl.policyTtl()))
                                .set("RoleTTL", GoDuration.format(acl.roleTtl()))
                                .set("TokenTTL", GoDuration.format(acl.tokenTtl()))
                                .set("DownPolicy", acl.downPolicy())
                                .set("DefaultPolicy", acl.allowByDefault() ? "allow" : "deny")
                                .set("EnableKeyListPolicy", acl.keyList())
                                .set("Tokens", new Message().set("Agent", token)))
                .set(
                        "TLS",
                        new Message()
                                .set("VerifyOutgoing", rpc.verifyOutgoing())
                                .set("VerifyServerHostname", rpc.verifyServerHostname())
                                .set("CipherSuites", String.join(",", rpc.cipherSuites()))
                                .set(
                                        "MinVersion",
                                        rpc.minimumVersion().configName().replace("TLSv1_", "tls1")));
    }

    private Message gossip() {
        List<String> servers = lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("role").equals("consul"))
                .map(member -> GoAddress.text(member.address()))
                .toList();
        Message gossip = new Message().set("RetryJoinLAN", servers);
        if (lan.encrypted()) {
            gossip.set(
                    "Encryption",
                    new Message()
                            .set("Key", lan.primaryKey())
                            .set("VerifyIncoming", config.gossip().verifyIncoming())
                            .set("VerifyOutgoing", config.gossip().verifyOutgoing()));
        }
        return gossip;
    }
}
