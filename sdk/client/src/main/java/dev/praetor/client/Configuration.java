package dev.praetor.client;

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
     * Binds a record to a path, which holds either one key per component or a single JSON value. For example, with the
     * prefix {@code myapp/config} and the path {@code database}, the key {@code myapp/config/database/host} sets the
     * component {@code host}.
     *
     * <p>Validate values in the record's constructor. If it throws, or a value does not match its component's type, the
     * previous values stay in effect and {@link Watch#onProblem} receives the key and the reason. If no agent responds
     * within the call timeout, the defaults apply until one does.
     *
     * @param <T> the record type
     * @param path the path below the prefix, such as {@code database}
     * @param defaults the values for components that are not set
     * @return a watch that always has a value
     */
    <T extends Record> Watch<T> bind(String path, T defaults);
}
