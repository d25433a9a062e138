package dev.praetor.client;

import java.util.List;
import java.util.SortedMap;

/**
 * Dynamic configuration: the keys under a prefix, bound to records and updated while the application runs.
 *
 * {@snippet lang = java :
 * record Database(String host, int port, Duration timeout) {}
 * Watch<Database> database = client.configuration("myapp/config")
 *         .bind("database", new Database("localhost", 5432, Duration.ofSeconds(5)));
 * System.out.println(database.current().host());
 * database.onChange(now -> System.out.println("now at " + now.host()));
 * }
 *
 * <p>All bindings of a configuration share one connection. Thread-safe.
 */
public interface Configuration {

    /**
     * Binds a record to a path, which holds one key per component, a JSON or YAML document, or both. For example, with
     * the prefix {@code myapp/config} and the path {@code database}, the key {@code myapp/config/database/host} sets
     * the component {@code host}. Names match regardless of case, underscores and hyphens, and a list may be written as
     * {@code a,b}.
     *
     * <p>Defaults never replace a value that is set. If a value is invalid, the record's constructor throws, or ACLs
     * hide a key, {@link Watch#onProblem} receives the reason and the last good value stays. If there is none yet,
     * {@link Watch#current} throws. Unknown keys are reported too; while there are any, no component reverts to its
     * default.
     *
     * <p>If no agent responds within the call timeout at startup, the defaults apply until one does, and {@link
     * Watch#onProblem} receives an {@link UnreachableException}.
     *
     * @param <T> the record type
     * @param path the path below the prefix, such as {@code database}; empty for the whole prefix
     * @param defaults the values for components that are not set
     * @return the watch
     */
    <T extends Record> Watch<T> bind(String path, T defaults);

    /**
     * Returns the current value of one setting, by the rules of {@link #bind}. The first call for a setting waits for
     * the cluster. Later calls read from memory. They see this client's writes at once, and other changes as soon as
     * the agent reports them. Problems are logged.
     *
     * {@snippet lang = java :
     * int limit = client.configuration("myapp/config").get("rate-limit", 100);
     * }
     *
     * @param <T> the value type
     * @param path the path below the prefix, such as {@code database/port}; it may lead into a document
     * @param defaultValue the value if the setting is not set. Its class determines the type, and a list or set has the
     *     type of its first element, or holds strings if it is empty. A map has the types of its values
     * @return the value
     * @throws PraetorException if the setting is invalid or hidden by ACLs, and there is no earlier good value
     */
    <T> T get(String path, T defaultValue);

    /**
     * Watches one setting. Like {@link #get}, but with listeners for changes and problems.
     *
     * @param <T> the value type
     * @param path the path below the prefix, such as {@code database/port}
     * @param defaultValue the value if the setting is not set; its class determines the type
     * @return the watch
     */
    <T> Watch<T> watch(String path, T defaultValue);

    /**
     * Watches the text of every key under the prefix, for a framework that does its own binding. Unlike {@link
     * Keys#watchAll}, it never delivers a list that ACLs have shortened, because a hidden key would look like a setting
     * that is not set. {@link Watch#onProblem} receives a {@link RefusedException} instead.
     *
     * <p>It does not use {@linkplain PraetorClient.Builder#lastKnown last known data}, because only the framework knows
     * which values it has accepted.
     *
     * @return a watch of the values by full key name
     */
    Watch<SortedMap<String, String>> watchKeys();

    /**
     * Like {@link #watchKeys}, with the index to {@linkplain #reporter report}. The watch also changes if only the
     * index does, for example because a change was undone before it arrived. Report that index too.
     *
     * @return the watch
     */
    Watch<KeySnapshot> watchSnapshots();

    /**
     * Like {@link #watchSnapshots}, but a {@linkplain #reportingAs reporting view} also delivers its instance's
     * candidates. The first version is always a stored one, and the stored version returns after 15 seconds without
     * contact with the servers. Pass each version to {@link ConfigReporter#report}.
     *
     * @return the watch
     */
    Watch<KeyVersion> watchVersions();

    /**
     * Returns a view of this configuration that reports to the cluster whether its values are valid. A version of the
     * keys is rejected if a {@link #bind}, {@link #watch} or {@link #get} of such a view rejects it, or if one of
     * their {@link Watch#onChange} listeners throws an exception; that watch then returns to its previous value. A version
     * is applied once all listeners have returned. The token needs {@code service:write} on the instance.
     *
     * <p>{@code kv sync -canary} can choose the instance, and all of this client's bindings to the prefix then have the
     * change before it is stored, including those of other views. The report names the changed keys that none of them reads.
     *
     * {@snippet lang = java :
     * Registration registered = client.services().register(Service.named("myapp").port(8080));
     * int limit = client.configuration("myapp/config").reportingAs(registered.id()).get("rate-limit", 100);
     * }
     *
     * @param serviceId the ID of an instance that is registered through the client's agent, or will be
     * @return the view
     */
    Configuration reportingAs(String serviceId);

    /**
     * Returns a reporter for this prefix. An instance has one report per prefix, so create only one.
     *
     * @param serviceId the ID of an instance that is registered through the client's agent, or will be
     * @return the reporter
     */
    ConfigReporter reporter(String serviceId);

    /**
     * Lists the reports on this prefix and on those above and below it. Omits those for which the token lacks {@code
     * service:read} or {@code key:read}.
     *
     * @return the reports, ordered by service, node, service ID and prefix
     * @throws RefusedException if the cluster does not support reports
     */
    List<ConfigReport> reports();

    /**
     * Writes a setting atomically where it is stored: in its own key, in a field of a document, or in one key per
     * component. A new setting goes into the nearest document above it, or else gets its own key. Stored names and the
     * fields that a record lacks stay as they are; a map replaces all entries. When this method returns, {@link #get}
     * and this client's bindings have the new value.
     *
     * {@snippet lang = java :
     * client.configuration("myapp/config").set("rate-limit", 200);
     * }
     *
     * @param path the path below the prefix, such as {@code database/port}
     * @param value a value of any type that {@link #get} supports
     * @throws UnreadableException if a document on the path is invalid, or the value does not fit the stored keys
     */
    void set(String path, Object value);
}
