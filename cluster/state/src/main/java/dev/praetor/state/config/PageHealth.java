package dev.praetor.state.config;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.Paging;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListHealthByService;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/**
 * Lists a page of the readable instances that match a filter. It seeks to the cursor and stops when the page is full, which is
 * why it holds the permissions and the filter. A service with a protect threshold is filtered as a whole, even if the cursor
 * is among its instances.
 */
public record PageHealth(
        HealthWithThresholds source, Paging paging, Authorizer authorizer, UnaryOperator<InstanceSet> filter)
        implements Query<PageHealth.Page> {

    /** A page, which is protected if a threshold has suspended the health filter for one of its rows. */
    public record Page(List<CheckServiceNode> rows, PageInfo info, boolean isProtected) {}

    /** Selects a page from instances that have already been read. */
    public static Page select(HealthWithThresholds.Result all, Paging paging, UnaryOperator<InstanceSet> filter) {
        Pager pager = new Pager(paging, filter, service -> all.thresholds().getOrDefault(Names.lower(service), 0.0));
        all.instances().forEach(pager::offer);
        return pager.finish();
    }

    @Override
    public Indexed<Page> run(StateSnapshot snapshot) {
        ToDoubleFunction<String> thresholds =
                service -> source.enabled() ? FindPolicies.threshold(snapshot, service) : 0;
        Pager pager = new Pager(paging, filter, thresholds);
        source.instances().visit(snapshot, start(snapshot, thresholds), instance -> {
            if (!authorizer.allows(
                    Resource.SERVICE, Access.READ, instance.service().service())) {
                return true;
            }
            CheckServiceNode row = ListHealthByService.join(snapshot, instance);
            return !authorizer.allows(
                            Resource.NODE,
                            Access.READ,
                            Objects.requireNonNull(row.node()).node())
                    || pager.offer(row);
        });
        return new Indexed<>(source.index(snapshot), pager.finish());
    }

    /** Returns the cursor, or the start of the next instance's service if that has a threshold. */
    private Bytes start(StateSnapshot snapshot, ToDoubleFunction<String> thresholds) {
        List<String> next = new ArrayList<>(1);
        source.instances()
                .visit(
                        snapshot,
                        paging.after(),
                        instance -> !next.add(instance.service().service()));
        return next.isEmpty() || thresholds.applyAsDouble(next.getFirst()) == 0
                ? paging.after()
                : Bytes.wrap(new KeyBuilder(new byte[0]).name(next.getFirst()).build());
    }

    @Override
    public Interest interest() {
        return source.interest();
    }

    @Override
    public long retainedBytes() {
        return authorizer.retainedBytes() + FilterSize.of(filter.toString());
    }

    /** Fills a page from instances in ascending order. Owned by one evaluation. */
    private static final class Pager {
        /** How many instances of a service without a threshold are filtered together. */
        private static final int BATCH_SIZE = 16;

        private final Paging paging;
        private final UnaryOperator<InstanceSet> filter;
        private final ToDoubleFunction<String> thresholds;
        private final List<CheckServiceNode> rows = new ArrayList<>();
        private final List<CheckServiceNode> batch = new ArrayList<>();
        private String service = "";
        private double threshold;
        private boolean pastCursor;
        private int count;
        private boolean isProtected;
        private Bytes next = Bytes.EMPTY;

        Pager(Paging paging, UnaryOperator<InstanceSet> filter, ToDoubleFunction<String> thresholds) {
            this.paging = paging;
            this.filter = filter;
            this.thresholds = thresholds;
        }

        /** Returns whether more instances are needed. */
        boolean offer(CheckServiceNode instance) {
            String name = Objects.requireNonNull(instance.service()).service();
            if (!name.equals(service) && !Names.same(name, service)) {
                flush();
                service = name;
                threshold = thresholds.applyAsDouble(name);
            } else if (threshold == 0 && batch.size() == BATCH_SIZE) {
                flush();
            }
            batch.add(instance);
            return next.isEmpty();
        }

        private void flush() {
            InstanceSet found = filter.apply(new InstanceSet(batch, threshold));
            for (CheckServiceNode row : found.instances()) {
                pastCursor = pastCursor || ListHealthByService.position(row).compareTo(paging.after()) > 0;
                if (paging.isFull(count)) {
                    next = ListHealthByService.position(rows.getLast());
                    break;
                }
                if (pastCursor) {
                    count++;
                    isProtected |= found.isProtected();
                    if (!paging.count()) {
                        rows.add(row);
                    }
                }
            }
            batch.clear();
        }

        Page finish() {
            flush();
            return new Page(rows, new PageInfo(count, next), isProtected);
        }
    }
}
