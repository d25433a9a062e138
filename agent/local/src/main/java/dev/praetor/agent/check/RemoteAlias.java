package dev.praetor.agent.check;

import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.RegistrationToken;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.Probe;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An alias check that mirrors the health of another node or its service by watching the catalog. A critical result ends
 * sessions and can deregister the service, so neither a missing leader nor one failed query causes it. Thread-safe.
 */
final class RemoteAlias implements RunningCheck, BlockingQueryLoop.Listener<RemoteAlias.IndexedResult> {

    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final Duration MIN_QUERY_INTERVAL = Duration.ofSeconds(1);

    private final LocalCheck check;
    private final Router router;
    private final RegistrationToken token;
    private final String datacenter;
    private final CheckResultWriter results;
    private final BlockingQueryLoop<IndexedResult> loop;
    private volatile boolean lastQueryFailed;

    /** The alias result and the index of the checks it was computed from. */
    record IndexedResult(CheckUpdate result, long index) {}

    RemoteAlias(
            LocalCheck check,
            Router router,
            Supplier<String> defaultToken,
            String datacenter,
            CheckResultWriter results,
            Clock clock,
            Timers timers,
            RandomGenerator random) {
        this.check = check;
        this.router = router;
        this.token = new RegistrationToken(check.token(), check.origin(), defaultToken);
        this.datacenter = datacenter;
        this.results = results;
        this.loop = new BlockingQueryLoop<>(
                BlockingQueryLoop.Subject.stale(WAIT, this::query, IndexedResult::index),
                MIN_QUERY_INTERVAL,
                this,
                clock,
                timers,
                random);
    }

    @Override
    public void start() {
        loop.begin();
    }

    private Reply<IndexedResult> query(QueryOptions options) {
        return token.call(secret -> query(options, secret));
    }

    private Reply<IndexedResult> query(QueryOptions options, String secret) {
        return router.call(
                        HealthMethods.NODE_CHECKS,
                        request(QueryOptionsBuilder.from(options).token(secret)),
                        Caller.SELF)
                .then(response -> {
                    QueryMeta meta = response.value().meta();
                    boolean substitute = !check.token().isEmpty() && !secret.equals(check.token());
                    // A substitute for the check's own token must not make it pass by hiding the failing checks.
                    return substitute && meta.resultsFilteredByAcls()
                            ? Reply.failed(new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied"))
                            : evaluate(response.value().healthChecks(), meta.index(), secret);
                });
    }

    /** A service without checks may not exist, so in that case this also queries the node's services. */
    private Reply<IndexedResult> evaluate(@Nullable List<HealthCheck> nodeChecks, long index, String secret) {
        String service = check.type().probe().aliasService();
        List<HealthCheck> checks = Lists.orEmpty(nodeChecks).stream()
                .filter(found ->
                        found.serviceId().isEmpty() || found.serviceId().equals(service))
                .toList();
        CheckUpdate result = AliasRule.evaluate(checks);
        boolean known = service.isEmpty()
                || checks.stream().anyMatch(found -> found.serviceId().equals(service));
        if (known) {
            return Reply.of(new IndexedResult(result, index));
        }
        return router.call(
                        CatalogMethods.NODE_SERVICES,
                        request(new QueryOptionsBuilder().allowStale(true).token(secret)),
                        Caller.SELF)
                .map(response -> new IndexedResult(
                        hasService(response.value().nodeServices(), service) ? result : missing(), index));
    }

    /** Returns whether a node has a service, or true if the node is unknown. */
    private static boolean hasService(@Nullable NodeServices node, String service) {
        if (node == null) {
            return true;
        }
        Map<String, ?> services = node.services();
        return services != null && services.containsKey(service);
    }

    private CheckUpdate missing() {
        Probe probe = check.type().probe();
        return AliasRule.missing(probe.aliasService(), probe.aliasNode());
    }

    @Override
    public void responded(IndexedResult indexed) {
        lastQueryFailed = false;
        results.report(check, indexed.result());
    }

    @Override
    public void failed(Throwable cause) {
        if (lastQueryFailed || ErrorCode.of(cause).isDenial()) {
            results.report(check, CheckResult.critical("Failure checking, retrying: " + cause.getMessage()));
        }
        lastQueryFailed = true;
    }

    private NodeSpecificRequest request(QueryOptionsBuilder options) {
        return new NodeSpecificRequest(datacenter, check.type().probe().aliasNode(), "", false, options.build());
    }

    @Override
    public void stop() {
        loop.close();
    }
}
