package dev.praetor.server.endpoint.join;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** The methods behind {@code join-token}, {@code join} and certificate renewal. */
public final class JoinModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        JoinTokens tokens = new JoinTokens(context);
        Enrollments nodes = new Enrollments(context);
        new CaRotations(context, nodes).register(registry);
        registry.leaderTask("orphaned_tokens", _ -> new OrphanedTokenReaper(context.consensus()));
        registry.method(
                JoinMethods.TOKEN_CREATE, (request, _) -> tokens.create(request).map(Responses::unshared));
        registry.method(
                RecoveryMethods.GOSSIP_ACCESS,
                (proof, _) -> nodes.gossipAccess(proof).map(Responses::unshared));
        registry.method(JoinMethods.TOKEN_LIST, (_, _) -> Reply.of(Responses.unshared(tokens.list())));
        registry.method(
                JoinMethods.TOKEN_DELETE,
                (request, _) -> tokens.delete(request.id()).map(Responses::unshared));
        registry.method(
                JoinMethods.ENROLL, (request, _) -> nodes.enroll(request).map(Responses::unshared));
        registry.method(
                JoinMethods.REMOVE, (request, _) -> nodes.remove(request.node()).map(Responses::unshared));
        registry.method(JoinMethods.RENEW, (proof, _) -> nodes.renew(proof).map(Responses::unshared));
        registry.method(
                JoinMethods.AGENT_TOKEN, (proof, _) -> nodes.agentToken(proof).map(Responses::unshared));
    }
}
