package dev.praetor.server.endpoint.acl;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OidcMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.auth.method.MethodTools;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.settings.ServerSettings;
import java.util.List;

/** ACLs: their methods, the built-in policies and tokens, and the reaping of expired tokens. */
public final class AclModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerSettings settings = context.settings();
        Consensus consensus = context.consensus();
        AclSettings acl = settings.acl();
        if (context.isPrimaryDatacenter()) {
            registry.leaderTask("acl_init", _ -> new AclInitializer(consensus, acl, context.clock()));
        }
        registry.leaderTask(
                "token_reaper",
                executor -> new TokenReaper(consensus, acl, context.tools().expiry(), context.timers(), executor));
        if (!acl.enabled()) {
            AllMethods.declaredIn(AclMethods.class).forEach(method -> disable(registry, method));
            AllMethods.declaredIn(OidcMethods.class).forEach(method -> disable(registry, method));
            return;
        }
        AclTools aclTools = tools(context);
        Validators validators = new Validators(
                new MethodTools(context.clock(), context.timers(), ProxySettings.of(System.getenv())),
                task -> Thread.ofVirtual().name("login").start(task));
        new AclEndpoints(
                        registry,
                        aclTools,
                        context.watches(),
                        context.replication().status())
                .register(validators, new ResetFile(settings.dataDirectory()), context.datacenter());
    }

    /** Creates a local token with a node identity on the leader, and returns its secret. Checks no permissions. */
    public static Reply<String> createNodeToken(ServerContext context, String node, String description) {
        AclTools tools = tools(context);
        tools.requireTokens("Agent Auto Configuration requires local token usage to be enabled in this datacenter: "
                + context.datacenter());
        ACLToken token = new ACLTokenBuilder()
                .description(description)
                .nodeIdentities(List.of(new ACLNodeIdentity(node, context.datacenter())))
                .local(true)
                .build();
        return new TokenWriter(tools)
                .create(token, false)
                .map(created -> created.value().secretId());
    }

    private static AclTools tools(ServerContext context) {
        ServerSettings settings = context.settings();
        return new AclTools(
                context.proposals(),
                context.clock(),
                settings.acl(),
                context.tokens(),
                settings.nodeName(),
                settings.primary(),
                context.replication().primary());
    }

    private static <Q, R> void disable(ModuleRegistry registry, Method<Q, R> method) {
        registry.method(
                method, (_, _) -> Reply.failed(new RpcException(ErrorCode.ACL_DISABLED, "ACL support disabled")));
    }
}
