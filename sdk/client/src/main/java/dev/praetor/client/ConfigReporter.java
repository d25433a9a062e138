package dev.praetor.client;

/**
 * Tells the cluster what one service instance did with the keys under a prefix, for an application that does its own
 * binding. {@code praetor kv status} lists the reports, and {@code praetor kv sync -wait} waits for them.
 *
 * {@snippet lang = java :
 * Configuration configuration = client.configuration("myapp/config");
 * ConfigReporter reporter = configuration.reporter("myapp-1");
 * configuration.watchSnapshots().onChange(keys -> {
 *     if (keys.values().containsKey("myapp/config/url")) {
 *         reporter.applied(keys.index());
 *     } else {
 *         reporter.rejected(keys.index(), "url is missing");
 *     }
 * });
 * }
 *
 * <p>The methods return at once. The latest report is sent in the background, also if the instance registers later, and
 * is repeated every minute in case the cluster has lost the instance in between. A cluster without reports, such as
 * Consul, causes no error. A missing permission is logged. Thread-safe.
 */
public interface ConfigReporter extends AutoCloseable {

    /**
     * Reports that the instance uses a version of the keys.
     *
     * @param index the {@linkplain KeySnapshot#index index} of that version
     */
    void applied(long index);

    /**
     * Reports that a version of the keys is invalid.
     *
     * @param index the {@linkplain KeySnapshot#index index} of that version
     * @param reason a short explanation. It must not contain a value, because it ends up in CI logs
     */
    void rejected(long index, String reason);

    /**
     * Reports that a version of the keys takes full effect only after a restart.
     *
     * @param index the {@linkplain KeySnapshot#index index} of that version
     * @param reason a short explanation, such as the names of the settings. It must not contain a value
     */
    void restartNeeded(long index, String reason);

    /**
     * Reports on a version from {@link Configuration#watchVersions}. Unlike the other methods, this one identifies a
     * candidate, and so lets the instance be chosen as a canary.
     *
     * @param version the keys
     * @param status what the instance did with them
     * @param reason a short explanation, or empty. It must not contain a value
     */
    void report(KeyVersion version, ConfigReport.Status status, String reason);

    /** Stops reporting, and withdraws the report in the background unless the client is closed first. */
    @Override
    void close();
}
