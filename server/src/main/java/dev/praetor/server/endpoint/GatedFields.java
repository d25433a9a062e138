package dev.praetor.server.endpoint;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.NewerOptions;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the gated feature of a request that sets a field which older servers would drop. Pure. */
public final class GatedFields {

    private GatedFields() {}

    /** Returns the command for a request. It needs a newer feature than its type only if such a field is set. */
    public static Command command(CommandType type, Record request) {
        Feature feature = switch (request) {
            case RegisterRequest register when hasPorts(register.service()) -> Feature.PORTS;
            case ClusterRegistration registration when hasPorts(registration.service()) -> Feature.PORTS;
            case TxnRequest transaction when hasPorts(transaction) -> Feature.PORTS;
            case ACLTokenBatchSetRequest batch when hasNames(batch.tokens()) -> Feature.TOKEN_NAMES;
            case ConfigEntryRequest write when NewerOptions.areUsedBy(write.entry()) -> Feature.PROXY_OPTIONS;
            case ConfigBatchRequest batch
            when batch.writesOrEmpty().stream().anyMatch(write -> NewerOptions.areUsedBy(write.entry())) ->
                Feature.PROXY_OPTIONS;
            default -> type.feature();
        };
        return new Command(type, request, feature);
    }

    private static boolean hasPorts(@Nullable NodeService service) {
        return service != null && service.ports() != null;
    }

    private static boolean hasPorts(TxnRequest transaction) {
        return transaction.ops() != null
                && transaction.ops().stream()
                        .anyMatch(operation -> operation.service() != null
                                && hasPorts(operation.service().service()));
    }

    private static boolean hasNames(@Nullable List<ACLToken> tokens) {
        return tokens != null && tokens.stream().anyMatch(token -> !token.name().isEmpty());
    }
}
