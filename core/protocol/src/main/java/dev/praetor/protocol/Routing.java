package dev.praetor.protocol;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.QueryOptions;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes which server may handle a method's requests (semantics.md 1.1, wire-rpc.md 4.1) and which token authorizes
 * them.
 *
 * @param kind which server may handle a request
 * @param datacenter extracts the target datacenter; empty means the local one
 * @param options extracts a read's query options; {@code null} for methods without consistency modes
 * @param token extracts the token, which is carried only in the request; {@code null} for methods that need none
 * @param primary selects requests that always go to the primary datacenter; {@code null} if there are none
 * @param repeatable whether a request may be sent again although a server may have received it, because it does no
 *     harm if it runs twice or late. Every read is repeatable
 * @param ticketed whether a write gets a ticket, so that its first agent can repeat it. Its endpoint must propose at most
 *     one command for the caller
 * @param resolvesOwnToken whether the endpoint resolves the token itself, instead of receiving the caller's permissions
 */
public record Routing<Q>(
        Kind kind,
        Function<? super Q, String> datacenter,
        @Nullable Function<? super Q, QueryOptions> options,
        @Nullable Function<? super Q, String> token,
        @Nullable PrimaryForwarding<Q> primary,
        boolean repeatable,
        boolean ticketed,
        boolean resolvesOwnToken) {

    private Routing(
            Kind kind,
            Function<? super Q, String> datacenter,
            @Nullable Function<? super Q, QueryOptions> options,
            @Nullable Function<? super Q, String> token) {
        this(kind, datacenter, options, token, null, options != null, false, false);
    }

    /** Which server may handle a request. */
    public enum Kind {
        /** The leader or, if the request allows stale data, any server that has ever seen a leader. */
        LEADER,
        /** The server that received the request, whether or not there is a leader. */
        THIS_SERVER
    }

    /** A write, which only the leader handles. */
    public static <Q extends AddressedWrite> Routing<Q> write() {
        return new Routing<>(
                Kind.LEADER,
                AddressedWrite::datacenter,
                null,
                request -> request.writeRequest().token());
    }

    /** A write with custom accessors for its datacenter and token. */
    public static <Q> Routing<Q> write(Function<? super Q, String> datacenter, Function<? super Q, String> token) {
        return new Routing<>(Kind.LEADER, datacenter, null, token);
    }

    /** A request that is shaped like a read but has side effects, so only the leader handles it. */
    public static <Q extends AddressedRead> Routing<Q> sideEffectRead() {
        return new Routing<>(Kind.LEADER, AddressedRead::datacenter, null, Routing::tokenOf);
    }

    /** A write that needs no permissions because it carries its own credentials. */
    public static <Q> Routing<Q> openWrite(Function<? super Q, String> datacenter) {
        return new Routing<>(Kind.LEADER, datacenter, null, null);
    }

    /** A read with a consistency mode. */
    public static <Q extends AddressedRead> Routing<Q> read() {
        return new Routing<>(Kind.LEADER, AddressedRead::datacenter, AddressedRead::options, Routing::tokenOf);
    }

    /** A read with custom accessors for its datacenter and options. */
    public static <Q> Routing<Q> read(
            Function<? super Q, String> datacenter, Function<? super Q, QueryOptions> options) {
        return new Routing<>(
                Kind.LEADER,
                datacenter,
                options,
                request -> options.apply(request).token());
    }

    /**
     * A read with a consistency mode that needs no permissions, because its result is public or the method checks the
     * token itself.
     */
    public static <Q extends AddressedRead> Routing<Q> openRead() {
        return new Routing<>(Kind.LEADER, AddressedRead::datacenter, AddressedRead::options, null);
    }

    /** A request that the receiving server handles immediately from its local state. */
    public static <Q extends AddressedRead> Routing<Q> local() {
        return new Routing<>(Kind.THIS_SERVER, AddressedRead::datacenter, null, Routing::tokenOf);
    }

    /** Like {@link #local()}, with custom accessors for the datacenter and token. */
    public static <Q> Routing<Q> local(Function<? super Q, String> datacenter, Function<? super Q, String> token) {
        return new Routing<>(Kind.THIS_SERVER, datacenter, null, token);
    }

    /** Like {@link #local()}, but needs no token. */
    public static <Q> Routing<Q> open(Function<? super Q, String> datacenter) {
        return new Routing<>(Kind.THIS_SERVER, datacenter, null, null);
    }

    /** A request that must work on a server that has had no leader since it started. */
    public static <Q> Routing<Q> leaderless(Function<? super Q, String> datacenter, Function<? super Q, String> token) {
        return Routing.<Q>local(datacenter, token).resolvingOwnToken();
    }

    private static String tokenOf(AddressedRead request) {
        return request.options().token();
    }

    /** Returns a copy that extracts the token differently. */
    Routing<Q> withToken(Function<? super Q, String> otherToken) {
        return new Routing<>(kind, datacenter, options, otherToken, primary, repeatable, ticketed, resolvesOwnToken);
    }

    /** Returns a copy whose endpoint {@linkplain #resolvesOwnToken resolves the token itself}. */
    Routing<Q> resolvingOwnToken() {
        return new Routing<>(kind, datacenter, options, token, primary, repeatable, ticketed, true);
    }

    /** Returns a copy whose requests are {@link #repeatable}. */
    public Routing<Q> harmlessToRepeat() {
        return new Routing<>(kind, datacenter, options, token, primary, true, ticketed, resolvesOwnToken);
    }

    /** Like {@link #write()}, for a write that is {@link #ticketed}. */
    public static <Q extends AddressedWrite> Routing<Q> ticketedWrite() {
        Routing<Q> write = write();
        return new Routing<>(write.kind, write.datacenter, null, write.token, null, false, true, false);
    }

    /**
     * Returns a copy that sends matching requests to the primary datacenter.
     *
     * @param withDatacenter copies a request with a different datacenter
     */
    public Routing<Q> inPrimary(
            PrimaryForwarding.Condition<? super Q> condition, BiFunction<? super Q, String, Q> withDatacenter) {
        return new Routing<>(
                kind,
                datacenter,
                options,
                token,
                new PrimaryForwarding<>(condition, withDatacenter, false),
                repeatable,
                ticketed,
                resolvesOwnToken);
    }

    /**
     * Like {@link #inPrimary}, but the primary also handles requests that it receives directly and that name another
     * datacenter.
     */
    public Routing<Q> onlyInPrimary(
            PrimaryForwarding.Condition<? super Q> condition, BiFunction<? super Q, String, Q> withDatacenter) {
        return new Routing<>(
                kind,
                datacenter,
                options,
                token,
                new PrimaryForwarding<>(condition, withDatacenter, true),
                repeatable,
                ticketed,
                resolvesOwnToken);
    }

    /** Returns the query options of a read, or {@code null} for other requests. */
    public @Nullable QueryOptions optionsOf(Q request) {
        return options == null ? null : options.apply(request);
    }

    /** Returns whether a request stays in a datacenter. */
    public boolean targets(String local, Q request) {
        String target = datacenter.apply(request);
        return target.isEmpty() || target.equals(local);
    }

    /** Returns whether any server's state can satisfy the request. */
    public boolean acceptsStale(Q request) {
        return options != null && options.apply(request).allowStale();
    }

    /** Returns whether the request is served from local state without a leadership check that could fail midway. */
    public boolean readsLocalState(Q request) {
        // A leader that is short of CPU also confirms default reads.
        return options != null
                && acceptsStale(request)
                && !options.apply(request).requireConsistent();
    }
}
