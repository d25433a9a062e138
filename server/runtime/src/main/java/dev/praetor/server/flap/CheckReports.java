package dev.praetor.server.flap;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds and replaces the checks that a command writes. Pure. */
final class CheckReports {
    private CheckReports() {}

    static List<HealthCheck> in(Command command) {
        return switch (command.request()) {
            case RegisterRequest register -> CatalogLimits.requestChecks(register);
            case TxnRequest transaction ->
                operations(transaction).stream()
                        .map(CheckReports::checkWrite)
                        .filter(Objects::nonNull)
                        .map(TxnCheckOp::check)
                        .toList();
            default -> List.of();
        };
    }

    /** Replaces each check, in the order in which they are applied. */
    static Command replace(Command command, UnaryOperator<HealthCheck> replacement) {
        Record request = switch (command.request()) {
            case RegisterRequest register ->
                RegisterRequestBuilder.from(register)
                        .check(null)
                        .checks(in(command).stream().map(replacement).toList())
                        .build();
            case TxnRequest transaction ->
                new TxnRequest(
                        transaction.datacenter(),
                        operations(transaction).stream()
                                .map(operation -> replace(operation, replacement))
                                .toList(),
                        transaction.writeRequest());
            default -> command.request();
        };
        return new Command(command.type(), request, command.stamp());
    }

    private static TxnOp replace(TxnOp operation, UnaryOperator<HealthCheck> replacement) {
        TxnCheckOp write = checkWrite(operation);
        return write == null ? operation : operation(write.verb(), replacement.apply(write.check()));
    }

    /** Returns a command that writes a check unless its row has changed or been deleted. */
    static Command compareAndSet(HealthCheck check) {
        return new Command(MessageType.TXN, new TxnRequest("", List.of(operation("cas", check)), new WriteRequest("")));
    }

    static boolean touchesKeys(Command command) {
        return command.request() instanceof TxnRequest transaction
                && operations(transaction).stream().anyMatch(operation -> operation.kv() != null);
    }

    private static TxnOp operation(String verb, HealthCheck check) {
        return new TxnOp(null, null, null, new TxnCheckOp(verb, check), null);
    }

    private static List<TxnOp> operations(TxnRequest transaction) {
        return Objects.requireNonNullElse(transaction.ops(), List.of());
    }

    /** Only the first part that an operation sets is applied. */
    private static @Nullable TxnCheckOp checkWrite(TxnOp operation) {
        TxnCheckOp check = operation.kv() == null && operation.node() == null && operation.service() == null
                ? operation.check()
                : null;
        return check != null && (check.verb().equals("set") || check.verb().equals("cas")) ? check : null;
    }
}
