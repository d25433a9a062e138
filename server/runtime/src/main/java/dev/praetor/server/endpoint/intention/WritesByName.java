package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoErrors;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionEntryEdits;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Filters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes and deletes intentions by source and destination name. Intentions with a peered source are left alone. */
final class WritesByName {

    private final EntryWrites writes;

    WritesByName(EntryWrites writes) {
        this.writes = writes;
    }

    /** Creates or replaces the intention between two services. One that has metadata of its own keeps it. */
    Reply<Void> write(Intention intention, Permissions permissions) {
        if (!intention.id().isEmpty()) {
            throw new RpcException("ID must not be specified");
        }
        String destination = intention.destinationName();
        IntentionPermissions.requireWrite(permissions, destination);
        // Only this source is checked, so that a stored mistake in another one never blocks a deny.
        Optional<PermissionCheck.Invalid> invalid =
                new PermissionCheck().firstInvalid(intention.sourceName(), intention.permissions());
        if (invalid.isPresent() && !hasStoredPermissions(intention)) {
            throw new RpcException(invalid.get().message());
        }
        SourceIntentionBuilder source = new SourceIntentionBuilder()
                .name(intention.sourceName())
                .action(intention.action())
                .permissions(intention.permissions())
                .type(intention.sourceType())
                .description(intention.description())
                .samenessGroup(intention.sourceSamenessGroup());
        return writes.change(intention, destination, false, permissions, current -> {
            Map<String, String> ownMeta = find(current, intention.sourceName())
                    .map(SourceIntention::legacyMeta)
                    .filter(meta -> !meta.isEmpty())
                    .orElse(null);
            if (!Objects.equals(ownMeta, intention.meta())) {
                requireSameMeta(current, Filters.orEmpty(intention.meta()));
            }
            return IntentionEntryEdits.withSourceReplaced(
                    current,
                    destination,
                    hasSource(intention.sourceName()),
                    source.legacyMeta(ownMeta).build());
        });
    }

    private boolean hasStoredPermissions(Intention intention) {
        return find(writes.stored(intention.destinationName()), intention.sourceName())
                .filter(source -> Objects.equals(source.permissions(), intention.permissions()))
                .isPresent();
    }

    /** This API cannot set Meta. It is accepted if unchanged, so that clients can write back what they read. */
    private static void requireSameMeta(@Nullable ServiceIntentionsConfigEntry current, Map<String, String> meta) {
        if (meta.isEmpty()) {
            return;
        }
        if (current == null) {
            throw new RpcException("Meta must not be specified");
        }
        if (!meta.equals(current.meta())) {
            throw new RpcException("Meta must not be specified, or should be unchanged during an update.");
        }
    }

    /** Deletes the intention between two services. Succeeds even if it does not exist. */
    Reply<Void> delete(Intention names, Permissions permissions) {
        IntentionPermissions.requireWrite(permissions, names.destinationName());
        if (names.sourceName().isEmpty()) {
            throw new RpcException("Intention lookup failed: " + GoErrors.format(List.of(IntentionLookup.NO_SOURCE)));
        }
        return writes.change(
                names,
                names.destinationName(),
                false,
                permissions,
                current -> current == null || find(current, names.sourceName()).isEmpty()
                        ? null
                        : IntentionEntryEdits.withoutSource(current, hasSource(names.sourceName())));
    }

    private static Optional<SourceIntention> find(@Nullable ServiceIntentionsConfigEntry entry, String source) {
        return entry == null || entry.sources() == null
                ? Optional.empty()
                : entry.sources().stream().filter(hasSource(source)).findFirst();
    }

    private static Predicate<SourceIntention> hasSource(String service) {
        return source -> source.peer().isEmpty() && source.name().equals(service);
    }
}
