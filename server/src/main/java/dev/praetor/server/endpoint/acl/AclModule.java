package dev.praetor.server.endpoint.acl;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.AclSettings;
import dev.praetor.server.auth.method.MethodTools;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.settings.ServerSettings;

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
                executor -> new TokenReaper(consensus, acl, context.clock(), context.timers(), executor));
        if (!acl.enabled()) {
            AllMethods.declaredIn(AclMethods.class).forEach(method -> disable(registry, method));
            return;
        }
        AclTools aclTools = new AclTools(
                context.proposals(),
                context.clock(),
                acl,
                context.tokens(),
                settings.nodeName(),
                settings.primary(),
                context.replication().primary());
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

    private static <Q, R> void disable(ModuleRegistry registry, Method<Q, R> method) {
        registry.method(method, (_, _) -> Reply.failed(new RpcException("ACL support disabled")));
    }
}
