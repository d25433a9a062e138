package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.SingleIntentionRules;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionEntryEdits;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.config.FindIntentions;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes intentions by ID, the API used before Consul 1.9. Once an entry is written any other way it has no
 * IDs, and this API can no longer change it.
 */
final class WritesById {

    private final Proposals proposals;
    private final EntryWrites writes;
    private final Supplier<String> newId;
    private final Clock clock;

    /**
     * @param newId generates random UUIDs
     */
    WritesById(Proposals proposals, EntryWrites writes, Supplier<String> newId, Clock clock) {
        this.proposals = proposals;
        this.writes = writes;
        this.newId = newId;
        this.clock = clock;
    }

    /** Creates an intention and returns its ID. */
    Reply<String> create(Intention given, Permissions permissions) {
        IntentionPermissions.requireWrite(permissions, given.destinationName());
        if (!given.id().isEmpty()) {
            throw new RpcException("ID must be empty when creating a new intention");
        }
        Intention intention =
                checked(IntentionBuilder.from(given).id(unusedId()).build());
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        return writes.change(
                        intention.destinationName(),
                        true,
                        permissions,
                        present -> IntentionEntryEdits.adding(
                                onlyWithIds(present), intention.destinationName(), source(intention, now, now)))
                .map(_ -> intention.id());
    }

    /** Updates an intention. Its destination cannot change. */
    Reply<Void> update(Intention given, Permissions permissions) {
        String missing = "Cannot modify non-existent intention: '" + given.id() + "'";
        Intention before = find(given.id(), missing);
        IntentionPermissions.requireWrite(permissions, before.destinationName());
        if (!given.destinationName().equals(before.destinationName())) {
            throw new RpcException(
                    "Cannot modify Destination partition/namespace/name for an intention once it exists.");
        }
        Intention intention = checked(given);
        SourceIntention source = source(intention, before.createdAt(), Instant.ofEpochMilli(clock.wallMillis()));
        return writes.change(
                before.destinationName(),
                true,
                permissions,
                present -> IntentionEntryEdits.replacing(
                        requireContains(present, given.id(), missing),
                        before.destinationName(),
                        each -> each.legacyId().equalsIgnoreCase(given.id()),
                        source));
    }

    Reply<Void> delete(String id, Permissions permissions) {
        String missing = "Cannot delete non-existent intention: '" + id + "'";
        Intention before = find(id, missing);
        IntentionPermissions.requireWrite(permissions, before.destinationName());
        return writes.change(
                before.destinationName(),
                true,
                permissions,
                present -> IntentionEntryEdits.without(
                        requireContains(present, id, missing),
                        each -> each.legacyId().equalsIgnoreCase(id)));
    }

    private Intention find(String id, String missing) {
        Intention found;
        try {
            found = IntentionLookup.byId(proposals.state(), id);
        } catch (RpcException malformed) {
            throw new RpcException("Intention lookup failed: " + malformed.getMessage());
        }
        if (found == null) {
            throw new RpcException(missing);
        }
        return found;
    }

    private static Intention checked(Intention given) {
        Intention intention = given.sourceType().isEmpty()
                ? IntentionBuilder.from(given).sourceType(Intention.CONSUL).build()
                : given;
        Namespaces.require("source namespace", intention.sourceNamespace());
        Namespaces.require("destination namespace", intention.destinationNamespace());
        try {
            SingleIntentionRules.check(intention);
        } catch (EntryException e) {
            throw new RpcException(e.text());
        }
        return intention;
    }

    private static SourceIntention source(Intention intention, Instant created, Instant updated) {
        return new SourceIntentionBuilder()
                .name(intention.sourceName())
                .action(intention.action())
                .legacyId(intention.id())
                .type(intention.sourceType())
                .description(intention.description())
                .legacyMeta(Filters.orEmpty(intention.meta()))
                .legacyCreateTime(created)
                .legacyUpdateTime(updated)
                .samenessGroup(intention.sourceSamenessGroup())
                .build();
    }

    /** Checks that the entry still contains the ID, which may have been deleted concurrently. */
    private static ServiceIntentionsConfigEntry requireContains(
            @Nullable ServiceIntentionsConfigEntry present, String id, String missing) {
        if (present == null
                || present.sources() == null
                || present.sources().stream()
                        .noneMatch(source -> source.legacyId().equalsIgnoreCase(id))) {
            throw new RpcException(missing);
        }
        onlyWithIds(present);
        return present;
    }

    private static @Nullable ServiceIntentionsConfigEntry onlyWithIds(@Nullable ServiceIntentionsConfigEntry present) {
        if (present != null
                && present.sources() != null
                && present.sources().stream()
                        .anyMatch(source -> source.legacyId().isEmpty())) {
            throw new RpcException("cannot use legacy intention API to edit intentions with a destination of "
                    + GoQuote.quote(present.name()) + " after editing them via a service-intentions config entry");
        }
        return present;
    }

    private String unusedId() {
        String id = newId.get();
        while (FindIntentions.byId(proposals.state(), id) != null) {
            id = newId.get();
        }
        return id;
    }
}
