package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/**
 * Flags and request builders for commands that accept {@code -datacenter} and {@code -stale}, and optionally a
 * namespace and partition. Not thread-safe.
 */
public final class ScopedRequests {

    private final FlagSet commandFlags;
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope;
    private final FlagSet tenants;

    /**
     * Declares the flags.
     *
     * @param commandFlags the command's own flags
     * @param tenants 0 for no tenancy flags, 1 for {@code -partition}, 2 for {@code -partition} and {@code -namespace}
     */
    public ScopedRequests(FlagSet commandFlags, int tenants) {
        this.commandFlags = commandFlags;
        this.scope = new ScopeFlags(tenants == 2);
        this.tenants = tenants == 0 ? new FlagSet() : scope.tenancyFlags();
    }

    /** Returns the positional arguments. */
    public List<String> parse(List<String> arguments, Terminal terminal) {
        return CommandSetup.parse(arguments, all(), terminal);
    }

    public ConsulClient connect(Terminal terminal) {
        return CommandSetup.connect(client, terminal);
    }

    public ConsulClient connect(String errorPrefix, Terminal terminal) {
        return CommandSetup.connect(client, errorPrefix, terminal);
    }

    /**
     * Returns a client that sends no token.
     *
     * @throws ClientException if the client cannot be configured; nothing is printed
     */
    public ConsulClient connectAnonymously(Terminal terminal) throws ClientException {
        return client.connectAnonymously(terminal);
    }

    /**
     * Parses the flags and returns a client for the {@code operator} commands, which ignore positional arguments and,
     * as in Consul, print flag errors twice.
     */
    public ConsulClient connect(List<String> arguments, Terminal terminal) {
        CommandSetup.parseWithRepeatedError(arguments, all(), terminal);
        return CommandSetup.connect(client, "Error initializing client: ", terminal);
    }

    private FlagSet all() {
        return commandFlags.and(client.flags()).and(scope.serverFlags()).and(tenants);
    }

    /** Builds a request that honors {@code -stale}. */
    public Target read(String path, Terminal terminal) {
        return scope.applyScopeAndStale(new Target(path), terminal);
    }

    /** Builds a request without {@code -stale}. Many Consul commands accept that flag but never send it. */
    public Target target(String path, Terminal terminal) {
        return applyScope(new Target(path), terminal);
    }

    /** Adds the datacenter and the tenant to a request. */
    public Target applyScope(Target target, Terminal terminal) {
        return scope.applyScope(target, terminal);
    }

    /** Builds a request with only the datacenter parameter. */
    public Target inDatacenter(String path) {
        return scope.datacenter(new Target(path));
    }

    /** Builds the command's help text. */
    public String help(String description) {
        return Help.of(description, client.flags().and(scope.serverFlags()), commandFlags.and(tenants));
    }
}
