package dev.praetor.agent.sync;

import dev.praetor.agent.local.DefinedTags;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.SentTags;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.model.catalog.NodeService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Resolves tag conflicts for services with {@code EnableTagOverride} (semantics.md 6.4). Tags changed on the agent are
 * synced to the catalog. After that, different tags in the catalog are an external override, which the agent adopts.
 *
 * <p>Owned by {@link Reconciler}, whose lock guards it.
 */
final class TagOverrides {

    /** The synced tags by service ID. */
    private final Map<String, DefinedTags> sent = new HashMap<>();

    /** The persisted form of the synced tags. */
    private final Map<String, SentTags> stored = new HashMap<>();

    /**
     * Restores the persisted state. Tags without a record are assumed synced, so the catalog wins, as in Consul.
     *
     * @param local the current service definitions
     */
    void restore(List<SentTags> persisted, LocalSnapshot local) {
        persisted.forEach(tags -> stored.put(tags.serviceId(), tags));
        for (LocalService service : local.services().values()) {
            SentTags before = stored.get(service.id());
            if (before == null || service.definedTags().matches(before.tags())) {
                sent.put(service.id(), service.definedTags());
            }
        }
    }

    /** Returns whether a service's defined tags still need to be synced. */
    @SuppressWarnings("ReferenceEquality") // one object for each change of the tags, see DefinedTags
    boolean areUnsent(LocalService service) {
        return service.service().enableTagOverride() && sent.get(service.id()) != service.definedTags();
    }

    /** A service before and after adopting the catalog's tags. */
    record Takeover(LocalService before, LocalService after) {}

    /** Returns the services that must adopt the catalog's tags. */
    List<Takeover> takeovers(LocalSnapshot local, RemoteView remote) {
        List<Takeover> takeovers = new ArrayList<>();
        for (LocalService service : local.services().values()) {
            NodeService catalogEntry = remote.service(service.id());
            if (catalogEntry != null
                    && service.service().enableTagOverride()
                    && !areUnsent(service)
                    && !CatalogComparison.sameTags(service.service().tags(), catalogEntry.tags())) {
                takeovers.add(new Takeover(service, service.withTags(catalogEntry.tags())));
            }
        }
        return takeovers;
    }

    /** Applies the catalog's tags, except to services that have been registered again since. */
    @SuppressWarnings("ReferenceEquality") // a service that did not change stays the same object
    static LocalSnapshot apply(List<Takeover> takeovers, LocalSnapshot local) {
        LocalSnapshot next = local;
        for (Takeover takeover : takeovers) {
            if (local.service(takeover.before().id()) == takeover.before()) {
                next = next.with(takeover.after());
            }
        }
        return next;
    }

    /** Records the catalog's tags after a read and returns the changes to persist. */
    List<StoreChange> read(LocalSnapshot local, RemoteView remote) {
        List<StoreChange> changes = new ArrayList<>();
        Set<String> obsolete = new HashSet<>(stored.keySet());
        for (LocalService service : local.services().values()) {
            if (!service.service().enableTagOverride()) {
                continue;
            }
            obsolete.remove(service.id());
            NodeService catalogEntry = remote.service(service.id());
            if (catalogEntry != null
                    && (!areUnsent(service) || service.definedTags().matches(catalogEntry.tags()))) {
                changes.addAll(sent(service));
            }
        }
        for (String id : obsolete) {
            stored.remove(id);
            sent.remove(id);
            changes.add(new StoreChange.DropSentTags(id));
        }
        return changes;
    }

    /** Records that a service's tags were synced and returns the changes to persist. */
    List<StoreChange> sent(LocalService service) {
        if (!service.service().enableTagOverride()) {
            return List.of();
        }
        sent.put(service.id(), service.definedTags());
        SentTags before = stored.get(service.id());
        if (before != null && service.definedTags().matches(before.tags())) {
            return List.of();
        }
        SentTags updated = new SentTags(service.id(), service.definedTags().tags());
        stored.put(service.id(), updated);
        return List.of(new StoreChange.PutSentTags(updated));
    }
}
