package dev.praetor.state.lifecycle;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.ClusterRegistrationCodec;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.agentless.PruneDefinitions;
import dev.praetor.model.agentless.PruneDefinitionsCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The log commands of cluster-owned registrations. Statuses and removals use the ordinary catalog commands. */
public final class AgentlessCommands {

    /** Atomically writes an instance, its checks and their definitions. Returns nothing. */
    public static final CommandType REGISTER = CommandType.of(
            "AGENTLESS_REGISTER",
            101,
            ClusterVersion.V4,
            ClusterRegistrationCodec.INSTANCE,
            AgentlessCommands::register,
            "fsm.register");

    /** Removes definitions whose checks Consul has deleted. Returns nothing. */
    public static final CommandType PRUNE = CommandType.of(
            "AGENTLESS_PRUNE",
            102,
            ClusterVersion.V4,
            PruneDefinitionsCodec.INSTANCE,
            AgentlessCommands::prune,
            "fsm.deregister");

    private AgentlessCommands() {}

    private static @Nullable Object register(ClusterRegistration command, Transaction transaction) {
        List<HealthCheck> rows = command.checksOrEmpty().stream()
                .map(owned -> withPreviousResult(owned.check(), transaction))
                .toList();
        new ApplyRegister()
                .apply(
                        RegisterRequestBuilder.from(command.toCatalog())
                                .checks(rows)
                                .build(),
                        transaction);
        Set<String> listed = new HashSet<>();
        for (OwnedCheck owned : command.checksOrEmpty()) {
            String id = owned.check().checkId();
            listed.add(Names.lower(id));
            if (owned.definition().isEmpty()) {
                CheckDefinitions.remove(transaction, Agentless.NODE, id);
            } else {
                CheckDefinitions.put(transaction, id, owned.definition());
            }
        }
        if (command.replaceChecks()) {
            for (HealthCheck check : CatalogReads.checks(transaction, Agentless.NODE, command.serviceId())) {
                if (!listed.contains(Names.lower(check.checkId()))) {
                    new CheckStore(transaction).delete(Agentless.NODE, check.checkId());
                }
            }
        }
        return null;
    }

    /** As on an agent, a definition's status applies only to a new check or to one of another type. */
    private static HealthCheck withPreviousResult(HealthCheck check, Transaction transaction) {
        HealthCheck existing = CatalogReads.check(transaction, Agentless.NODE, check.checkId());
        if (existing == null
                || !Names.same(existing.serviceId(), check.serviceId())
                || (!check.status().isEmpty() && !existing.type().equals(check.type()))) {
            return check;
        }
        return HealthCheckBuilder.from(check)
                .status(existing.status())
                .output(existing.output())
                .build();
    }

    private static @Nullable Object prune(PruneDefinitions command, Transaction transaction) {
        for (String id : Objects.requireNonNullElse(command.checkIds(), List.<String>of())) {
            if (CatalogReads.check(transaction, Agentless.NODE, id) == null) {
                CheckDefinitions.remove(transaction, Agentless.NODE, id);
            }
        }
        return null;
    }
}
