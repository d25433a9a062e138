package dev.praetor.client.http;

import dev.praetor.client.time.ClientThread;
import java.time.Duration;

/**
 * The connection state shared by calls, watches and registrations.
 *
 * @param thread the client's event loop
 * @param contact backs {@code status().silence()}
 * @param limit the timeout of one call
 */
public record Agents(
        ClientThread thread, Exchanges exchanges, Addresses addresses, Reachability contact, Duration limit) {}
