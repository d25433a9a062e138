package dev.praetor.agent.autoconfig;

import dev.praetor.agent.autoconfig.AutoConfigResponse.Acl;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Config;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Encryption;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Gossip;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Roots;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Tls;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Tokens;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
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
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.MethodTools;
import java.util.List;
import java.util.Optional;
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
            this.introTokens = config.settings().get(EnrollmentKeys.AUTHORIZATION_ENABLED)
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
        return config.settings().get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)
                || config.settings().get(EnrollmentKeys.AUTHORIZATION_ENABLED);
    }

    @Override
    public @Nullable TlsPolicy autoEncrypt() {
        return config.settings().get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)
                ? new TlsPolicy(tls.internalCas(), config.tls().internalRpc().verifyServerHostname())
                : null;
    }

    @Override
    public Reply<Bytes> autoConfig(Bytes encoded, Credentials credentials) {
        IntroTokens verifier = introTokens;
        if (verifier == null) {
            return Enrollment.NONE.autoConfig(encoded, credentials);
        }
        AutoConfigProto.Request request = validated(encoded);
        return Reply.by(blocking, () -> {
                    verifier.authorize(request.jwt(), request.node());
                    return request.csr();
                })
                .then(csr -> csr.isEmpty()
                        ? Reply.of(Optional.<IssuedCert>empty())
                        : credentials.certificate(request.node(), csr).map(Optional::of))
                .then(issued -> credentials
                        .roots()
                        .then(roots -> respond(request.node(), issued.orElse(null), roots, credentials)));
    }

    /** The token comes last, so that a rejected request leaves none behind. */
    private Reply<Bytes> respond(
            String node, @Nullable IssuedCert issued, IndexedCARoots roots, Credentials credentials) {
        Reply<String> agentToken = config.get(AclKeys.ENABLED) ? credentials.token(node) : Reply.of("");
        return agentToken.map(token -> Bytes.wrap(AutoConfigProto.RESPONSE.encode(
                new AutoConfigResponse(settings(node, token), Roots.of(roots), issued, tls.internalCas()))));
    }

    private AutoConfigProto.Request validated(Bytes encoded) {
        if (encoded.length() > MAX_REQUEST_BYTES) {
            throw new RpcException(
                    "the auto-config request has " + encoded.length() + " bytes, the limit is " + MAX_REQUEST_BYTES);
        }
        AutoConfigProto.Request request = AutoConfigProto.decode(AutoConfigProto.REQUEST, encoded);
        String datacenter = request.datacenter();
        if (!datacenter.isEmpty() && !datacenter.equals(config.node().datacenter())) {
            throw new RpcException("invalid datacenter " + GoQuote.quote(datacenter)
                    + " - agent auto configuration cannot target a remote datacenter");
        }
        if (!request.segment().isEmpty() || !Set.of("", "default").contains(request.partition())) {
            throw new RpcException("network segments and admin partitions are not supported");
        }
        return request;
    }

    private Config settings(String node, String token) {
        TlsConfig.Listener rpc = config.tls().internalRpc();
        return new Config(
                config.node().datacenter(),
                config.node().primaryDatacenter(),
                node,
                new Acl(
                        config.get(AclKeys.ENABLED),
                        GoDuration.format(config.get(AclKeys.POLICY_TTL)),
                        GoDuration.format(config.get(AclKeys.ROLE_TTL)),
                        GoDuration.format(config.get(AclKeys.TOKEN_TTL)),
                        config.get(AclKeys.DOWN_POLICY),
                        config.allowsByDefault() ? "allow" : "deny",
                        config.get(AclKeys.ENABLE_KEY_LIST_POLICY),
                        new Tokens(token)),
                gossip(),
                new Tls(
                        rpc.verifyOutgoing(),
                        rpc.verifyServerHostname(),
                        String.join(",", rpc.cipherSuites()),
                        rpc.minimumVersion().configName().replace("TLSv1_", "tls1")));
    }

    private Gossip gossip() {
        List<String> servers = lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("role").equals("consul"))
                .map(member -> GoAddress.text(member.address()))
                .toList();
        Encryption encryption = lan.encrypted()
                ? new Encryption(
                        lan.primaryKey(),
                        config.get(GossipKeys.ENCRYPT_VERIFY_INCOMING),
                        config.get(GossipKeys.ENCRYPT_VERIFY_OUTGOING))
                : null;
        return new Gossip(encryption, servers);
    }
}
