package dev.praetor.server.endpoint.migration;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.ResolveOptions;
import dev.praetor.protocol.MigrationMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes migration requests to the coordinator, which exists only if a migration is configured. Thread-safe. */
public final class MigrationEndpoints implements ServerModule {

    private final @Nullable MigrationControl control;

    public MigrationEndpoints(@Nullable MigrationControl control) {
        this.control = control;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(MigrationMethods.STATUS, (_, _) -> Reply.of(response(status())));
        registry.method(
                MigrationMethods.RUN,
                (request, _) -> controlFor(request).run(request).map(MigrationEndpoints::response));
        registry.method(MigrationMethods.BACK, (request, _) -> back(request).map(MigrationEndpoints::response));
    }

    private Reply<MigrationStatus> back(MigrationRequest request) {
        if (request.keep().isEmpty()) {
            return controlFor(request).back(request);
        }
        if (!ResolveOptions.isSide(request.keep())) {
            throw new RpcException(ErrorCode.CONFLICT, MigrationStatus.CONFLICT + "Keep must be consul or praetor");
        }
        return controlFor(request).resolve(request.keep().equals(ResolveOptions.PRAETOR));
    }

    private static RpcResponse<MigrationStatus> response(MigrationStatus status) {
        return RpcResponse.written(status, 0);
    }

    private MigrationStatus status() {
        return control == null ? new MigrationStatus("none", 0, List.of(), "", "") : control.status();
    }

    private MigrationControl controlFor(MigrationRequest request) {
        if (request.maxPauseMs() < 0 || request.maxPauseMs() > MigrationRequest.LONGEST_PAUSE_MS) {
            throw new RpcException(
                    ErrorCode.CONFLICT,
                    MigrationStatus.CONFLICT + "MaxPause must be between 0 and " + MigrationRequest.LONGEST_PAUSE_MS
                            + " ms, but is " + request.maxPauseMs() + " ms");
        }
        if (control == null) {
            throw new RpcException(
                    ErrorCode.CONFLICT,
                    MigrationStatus.CONFLICT + "the leader was not started with migration { from_consul = true }");
        }
        return control;
    }
}
