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
 * A command's own flags, together with those that connect to the agent and those that set the scope of its requests.
 * The factory decides which scope flags the command accepts, which must be the same as in Consul. Not thread-safe.
 */
public final class ScopedRequests {

    private final FlagSet commandFlags;
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope;
    private final FlagSet serverFlags;
    private final FlagSet tenants;

    private ScopedRequests(FlagSet commandFlags, boolean datacenter, boolean partition, boolean namespace) {
        this.commandFlags = commandFlags;
        this.scope = new ScopeFlags(namespace);
        this.serverFlags = datacenter ? scope.serverFlags() : new FlagSet();
        this.tenants = partition ? scope.tenancyFlags() : new FlagSet();
    }

    /** Accepts no scope flags. */
    public static ScopedRequests forAgent(FlagSet flags) {
        return new ScopedRequests(flags, false, false, false);
    }

    /** Accepts only {@code -partition}. */
    static ScopedRequests forGossip(FlagSet flags) {
        return new ScopedRequests(flags, false, true, false);
    }

    /** Accepts {@code -datacenter} and {@code -stale}. */
    public static ScopedRequests forDatacenter(FlagSet flags) {
        return new ScopedRequests(flags, true, false, false);
    }

    /** Accepts {@code -datacenter}, {@code -stale} and {@code -partition}. */
    public static ScopedRequests forPartition(FlagSet flags) {
        return new ScopedRequests(flags, true, true, false);
    }

    /** Accepts {@code -datacenter}, {@code -stale}, {@code -partition} and {@code -namespace}. */
    public static ScopedRequests forNamespace(FlagSet flags) {
        return new ScopedRequests(flags, true, true, true);
    }

    /** Parses the flags, and aborts the command if there are positional arguments. */
    public void parseFlagsOnly(List<String> arguments, Terminal terminal) {
        List<String> rest = parse(arguments, terminal);
        if (!rest.isEmpty()) {
            throw CommandSetup.abort(terminal, "Too many arguments (expected 0, got " + rest.size() + ")");
        }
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

    /** For a command that outlives its token: each request has the token file's latest token. */
    public ConsulClient connectRereadingToken(Terminal terminal) {
        return client.rereadToken(connect(terminal), terminal);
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
     * Parses the flags and returns a client for the {@code operator} commands, which print flag errors twice,
     * as in Consul.
     */
    public ConsulClient connect(List<String> arguments, Terminal terminal) {
        CommandSetup.parseWithRepeatedError(arguments, all(), terminal);
        return CommandSetup.connect(client, "Error initializing client: ", terminal);
    }

    private FlagSet all() {
        return commandFlags.and(client.flags()).and(serverFlags).and(tenants);
    }

    /** Builds a request that honors {@code -stale}. */
    public Target read(String path, Terminal terminal) {
        return read(new Target(path), terminal);
    }

    public Target read(Target target, Terminal terminal) {
        return scope.applyScopeAndStale(target, terminal);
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

    /** Whether {@code -datacenter} was given. */
    public boolean hasDatacenter() {
        return scope.hasDatacenter();
    }

    /** Builds the command's help text. */
    public String help(String description) {
        return Help.of(description, client.flags().and(serverFlags), commandFlags);
    }
}
