package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.HttpError;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Key;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An intention in a request body. Fields that the servers set are accepted and ignored. */
@GoStruct(
        value = "Intention",
        ownDecoder = true,
        droppedKeys = {
            "CreatedAt",
            "UpdatedAt",
            "Hash",
            "JWT",
            "DefaultAddr",
            "DefaultPort",
            "Precedence",
            "CreateIndex",
            "ModifyIndex"
        },
        type = "struct { Hash string; CreatedAt string; UpdatedAt string; *structs.Alias }")
record IntentionBody(
        @Key("ID") String id,
        String description,
        @Key("SourceNS") String sourceNamespace,
        String sourceName,
        @Key("DestinationNS") String destinationNamespace,
        String destinationName,
        String sourcePartition,
        String destinationPartition,
        String sourcePeer,
        String sourceSamenessGroup,
        @GoType("structs.IntentionSourceType") String sourceType,
        @GoType("structs.IntentionAction") String action,
        @GoType("[]*structs.IntentionPermission") @Nullable List<IntentionPermission> permissions,
        @Nullable Map<String, String> meta) {

    /** @throws HttpError 400 when it names a partition, which only Consul Enterprise has */
    void requireNoPartition() {
        requireNoPartition("destination", destinationPartition);
        requireNoPartition("source", sourcePartition);
    }

    private static void requireNoPartition(String side, String partition) {
        if (!partition.isEmpty() && !partition.equals(Intention.DEFAULT_NAMESPACE)) {
            throw new HttpError(400, "Cannot specify a " + side + " partition with this endpoint");
        }
    }

    Intention toIntention() {
        return new IntentionBuilder()
                .id(id)
                .description(description)
                .sourceNamespace(sourceNamespace)
                .sourceName(sourceName)
                .destinationNamespace(destinationNamespace)
                .destinationName(destinationName)
                .sourcePeer(sourcePeer)
                .sourceSamenessGroup(sourceSamenessGroup)
                .sourceType(sourceType)
                .action(action)
                .permissions(permissions)
                .meta(meta)
                .build();
    }
}
