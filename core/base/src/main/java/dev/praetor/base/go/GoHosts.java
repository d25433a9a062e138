package dev.praetor.base.go;

import dev.praetor.base.DeferredSetup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * Resolves host names with the system resolver. All lookups must go through this class: the JDK and libc treat any
 * number as an IPv4 address ({@code 8500} as 0.0.33.52, {@code 127.1} as 127.0.0.1), so a port without a host would
 * connect to the wrong machine. Like Go, this class treats such numbers as names. Blocks on DNS. Thread-safe.
 */
public final class GoHosts {

    private static final Pattern NUMBER = Pattern.compile("0[xX][0-9a-fA-F]{0,8}|[0-9]{1,11}");
    private static final int MAX_PORT = 65_535;

    private GoHosts() {}

    /**
     * Returns all addresses of a host, at least one.
     *
     * @param host a non-empty name or address, without brackets
     * @throws UnknownHostException {@code lookup NAME: no such host}, with a hint if the name looks like a port
     */
    public static InetAddress[] lookup(String host) throws UnknownHostException {
        InetAddress literal = GoAddress.parse(host);
        if (literal != null) {
            return new InetAddress[] {literal};
        }
        rejectNumber(host);
        DeferredSetup.complete();
        try {
            if (!host.isEmpty()) {
                return InetAddress.getAllByName(host);
            }
        } catch (UnknownHostException | SecurityException e) {
            // The JDK's message names neither the host nor the result.
        }
        throw new UnknownHostException(noSuchHost(host));
    }

    /** Like {@link #lookup}, but returns the first address with the given port. */
    public static InetSocketAddress lookup(String host, int port) throws UnknownHostException {
        return new InetSocketAddress(lookup(host)[0], port);
    }

    /**
     * Rejects a host that resolvers other than Go's would treat as a legacy IPv4 address. For callers that leave the
     * lookup to a library.
     *
     * @throws UnknownHostException as {@link #lookup} does
     */
    public static void rejectNumber(String host) throws UnknownHostException {
        if (GoAddress.parse(host) != null || !isLegacyAddress(host)) {
            return;
        }
        boolean port = host.matches("[1-9][0-9]{0,4}") && Integer.parseInt(host) <= MAX_PORT;
        throw new UnknownHostException(
                noSuchHost(host) + (port ? " (" + host + " is only a port: use 127.0.0.1:" + host + ")" : ""));
    }

    private static String noSuchHost(String host) {
        return "lookup " + host + ": no such host";
    }

    /** Whether the host is a legacy IPv4 address: one to four numbers, with the last filling the remaining bytes. */
    private static boolean isLegacyAddress(String host) {
        String[] parts = host.split("\\.", -1);
        if (parts.length > 4) {
            return false;
        }
        for (int at = 0; at < parts.length; at++) {
            if (!NUMBER.matcher(parts[at]).matches()) {
                return false;
            }
            int bytes = at < parts.length - 1 ? 1 : 5 - parts.length;
            if (value(parts[at]) >= 1L << (8 * bytes)) {
                return false;
            }
        }
        return true;
    }

    /** Parses a C integer literal: hexadecimal after {@code 0x}, octal after {@code 0}. */
    private static long value(String number) {
        if (number.startsWith("0x") || number.startsWith("0X")) {
            return number.length() == 2 ? 0 : Long.parseLong(number.substring(2), 16);
        }
        boolean octal = number.startsWith("0") && number.chars().allMatch(digit -> digit < '8');
        return Long.parseLong(number, octal ? 8 : 10);
    }
}
