package dev.praetor.client.http;

import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.List;

/**
 * The connection state shared by calls, watches and registrations.
 *
 * @param thread the client's event loop
 * @param reachability tracks outages for {@code status()}
 * @param timeout the timeout of one call
 */
public record Agents(
        ClientThread thread, Exchanges exchanges, Addresses addresses, Reachability reachability, Duration timeout) {
    /** Returns a copy that uses only one agent and tracks its reachability separately. */
    public Agents withOnly(Address address) {
        return new Agents(thread, exchanges, new Addresses(List.of(address)), new Reachability(thread), timeout);
    }

    /** Returns a copy that tries one agent first and tracks reachability separately. */
    public Agents startingAt(Address address) {
        return new Agents(thread, exchanges, addresses.startingAt(address), new Reachability(thread), timeout);
    }

    public Agents withTimeout(Duration limit) {
        return new Agents(thread, exchanges, addresses, reachability, limit);
    }
}
