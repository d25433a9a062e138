package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.SingleIntentionRules;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionEntryEdits;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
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
    Reply<String> create(Intention submitted, Permissions permissions) {
        IntentionPermissions.requireWrite(permissions, submitted.destinationName());
        if (!submitted.id().isEmpty()) {
            throw new RpcException("ID must be empty when creating a new intention");
        }
        Intention intention =
                validate(IntentionBuilder.from(submitted).id(unusedId()).build());
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        return writes.change(
                        intention,
                        intention.destinationName(),
                        true,
                        permissions,
                        current -> IntentionEntryEdits.withSource(
                                requireLegacyIds(current), intention.destinationName(), source(intention, now, now)))
                .map(_ -> intention.id());
    }

    /** Updates an intention. Its destination cannot change. */
    Reply<Void> update(Intention submitted, Permissions permissions) {
        String notFoundMessage = "Cannot modify non-existent intention: '" + submitted.id() + "'";
        Intention existing = find(submitted.id(), notFoundMessage);
        IntentionPermissions.requireWrite(permissions, existing.destinationName());
        if (!submitted.destinationName().equals(existing.destinationName())) {
            throw new RpcException(
                    "Cannot modify Destination partition/namespace/name for an intention once it exists.");
        }
        Intention intention = validate(submitted);
        SourceIntention source = source(intention, existing.createdAt(), Instant.ofEpochMilli(clock.wallMillis()));
        return writes.change(
                intention,
                existing.destinationName(),
                true,
                permissions,
                current -> IntentionEntryEdits.withSourceReplaced(
                        requireContains(current, submitted.id(), notFoundMessage),
                        existing.destinationName(),
                        each -> each.legacyId().equals(submitted.id()),
                        source));
    }

    Reply<Void> delete(String id, Permissions permissions) {
        String notFoundMessage = "Cannot delete non-existent intention: '" + id + "'";
        Intention existing = find(id, notFoundMessage);
        IntentionPermissions.requireWrite(permissions, existing.destinationName());
        return writes.change(
                id,
                existing.destinationName(),
                true,
                permissions,
                current -> IntentionEntryEdits.withoutSource(
                        requireContains(current, id, notFoundMessage),
                        each -> each.legacyId().equals(id)));
    }

    private Intention find(String id, String notFoundMessage) {
        Intention found;
        try {
            found = IntentionLookup.byId(proposals.state(), id);
        } catch (RpcException malformed) {
            throw new RpcException("Intention lookup failed: " + malformed.getMessage());
        }
        if (found == null) {
            throw new RpcException(notFoundMessage);
        }
        return found;
    }

    private static Intention validate(Intention submitted) {
        Intention intention = submitted.sourceType().isEmpty()
                ? IntentionBuilder.from(submitted).sourceType(Intention.CONSUL).build()
                : submitted;
        Namespaces.require("source namespace", intention.sourceNamespace());
        Namespaces.require("destination namespace", intention.destinationNamespace());
        try {
            SingleIntentionRules.check(intention);
        } catch (EntryException e) {
            throw new RpcException(e.message());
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
            @Nullable ServiceIntentionsConfigEntry current, String id, String notFoundMessage) {
        if (current == null
                || current.sources() == null
                || current.sources().stream()
                        .noneMatch(source -> source.legacyId().equals(id))) {
            throw new RpcException(notFoundMessage);
        }
        requireLegacyIds(current);
        return current;
    }

    private static @Nullable ServiceIntentionsConfigEntry requireLegacyIds(
            @Nullable ServiceIntentionsConfigEntry current) {
        if (current != null
                && current.sources() != null
                && current.sources().stream()
                        .anyMatch(source -> source.legacyId().isEmpty())) {
            throw new RpcException(
                    ErrorCode.LEGACY_INTENTION_API,
                    "cannot use legacy intention API to edit intentions with a destination of "
                            + GoQuote.quote(current.name())
                            + " after editing them via a service-intentions config entry");
        }
        return current;
    }

    private String unusedId() {
        String id = newId.get();
        while (FindIntentions.byId(proposals.state(), id) != null) {
            id = newId.get();
        }
        return id;
    }
}
