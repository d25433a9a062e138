package dev.praetor.agent.sync;

import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import java.time.Duration;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims, applies and confirms maintenance orders. The design note is in the servers' {@code endpoint.maintenance}
 * package. Thread-safe.
 *
 * @param change applies an order to the local state at once, and later replies whether it was saved; fails if the
 *     instance is gone
 */
record RemoteMaintenance(
        LocalState local,
        CatalogCalls catalog,
        Function<MaintenanceOrder, Reply<Boolean>> change,
        BiPredicate<String, Duration> passedWithin) {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /**
     * Handles the orders in a sync round's read, and then reads the catalog again, because claims change it. Orders in
     * that second read wait for the next round, so that a stream of orders cannot hold up health updates.
     */
    Reply<CatalogCalls.ReadResult> handle(CatalogCalls.ReadResult read) {
        if (read.orders().isEmpty()) {
            return Reply.of(read);
        }
        Reply<Boolean> all = Reply.of(true);
        for (MaintenanceOrder order : read.orders()) {
            all = all.then(_ -> claim(order).otherwise(cause -> logFailure(order, cause)));
        }
        return all.then(_ -> catalog.read(true));
    }

    private Reply<Boolean> claim(MaintenanceOrder order) {
        LocalService service = local.snapshot().service(order.serviceId());
        if (!order.appliesTo(service == null ? null : service.service())) {
            return catalog.updateOrder(order, MaintenanceUpdate.DECLINE);
        }
        Duration age = order.passedWithin();
        if (age != null && !passedWithin.test(order.serviceId(), age)) {
            return catalog.updateOrder(order, MaintenanceUpdate.NOT_PASSED);
        }
        String step = age == null ? MaintenanceUpdate.CLAIM : MaintenanceUpdate.CLAIM_PASSED;
        return catalog.updateOrder(order, step).map(granted -> {
            if (granted) {
                apply(order);
            }
            return granted;
        });
    }

    /** The round must not wait for the confirmation, which follows the next round. */
    private void apply(MaintenanceOrder order) {
        change.apply(order)
                .map(saved -> {
                    LOG.atInfo()
                            .addKeyValue("service", order.serviceId())
                            .addKeyValue("enable", order.enable())
                            .log("Maintenance mode was set remotely");
                    return saved ? MaintenanceUpdate.SAVED : MaintenanceUpdate.UNSAVED;
                })
                .otherwise(_ -> Reply.of(MaintenanceUpdate.DECLINE))
                .then(step -> catalog.updateOrder(order, step))
                .otherwise(cause -> logFailure(order, cause))
                .whenDone(_ -> {});
    }

    private static Reply<Boolean> logFailure(MaintenanceOrder order, Throwable cause) {
        LOG.atWarn()
                .addKeyValue("service", order.serviceId())
                .addKeyValue("error", cause.getMessage())
                .log("Failed to complete a remote maintenance request");
        return Reply.of(false);
    }
}
