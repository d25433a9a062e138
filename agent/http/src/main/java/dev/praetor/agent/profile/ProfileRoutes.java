package dev.praetor.agent.profile;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code /debug/pprof/} routes, with the names, parameters, content types and errors of Go's
 * {@code net/http/pprof}. They accept any method and are available if {@code enable_debug} is set or ACLs are enabled
 * (http-api.md section 1.1). Profiling code is loaded on first use.
 */
public final class ProfileRoutes {

    private static final String ROOT = "/debug/pprof/";

    private ProfileRoutes() {}

    /**
     * Registers the routes.
     *
     * @param enabled called for each request; applies only when ACLs are disabled
     * @param guard requires operator read permission when ACLs are enabled
     * @param blocking runs blocking tasks
     */
    public static void register(
            Routes routes, BooleanSupplier enabled, AclGuard guard, Executor blocking, Timers timers, Clock clock) {
        ProfileExecutor executor = new ProfileExecutor(blocking, timers);
        add(routes, enabled, guard, "", new NamedProfiles(executor, clock));
        add(routes, enabled, guard, "cmdline", new CommandLine(executor));
        add(routes, enabled, guard, "profile", new CpuProfile(executor, clock));
        add(routes, enabled, guard, "symbol", request -> Reply.of(Pages.text("num_symbols: 1\n")));
        add(routes, enabled, guard, "trace", new Trace(executor));
    }

    private static void add(Routes routes, BooleanSupplier enabled, AclGuard guard, String name, Handler handler) {
        routes.debug(
                ROOT + name,
                request -> guard.aclsDisabled()
                        ? enabled.getAsBoolean() ? handler.handle(request) : Reply.of(rejection(404, null))
                        : guard.permits(request, Resource.OPERATOR, Access.READ)
                                .then(permitted ->
                                        permitted ? handler.handle(request) : Reply.of(rejection(403, Response.TEXT))));
    }

    private static Response rejection(int status, @Nullable String type) {
        return new Response(status, type, List.of(new Response.Header("Vary", "Accept-Encoding")), new byte[0]);
    }
}
