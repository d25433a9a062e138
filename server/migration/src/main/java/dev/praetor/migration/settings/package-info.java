/**
 * Compares the settings of the standbys with those of Consul's servers.
 *
 * <h2>The problem</h2>
 *
 * A takeover copies the state, but each server reads its settings from its own files. A standby with other settings can
 * do harm twice. Before the takeover, it relays requests with its own certificate, so without {@code verify_incoming}
 * it admits callers that Consul would reject. Afterward, its settings replace Consul's, so a forgotten
 * {@code acl.default_policy} makes the data public.
 *
 * <h2>Where Consul's values come from</h2>
 *
 * Only {@code /v1/agent/self} lists a server's settings. It needs a token, which a starting standby lacks, and many
 * servers offer HTTP only on loopback. But the server port is always reachable, and its responses reveal the settings
 * that decide who may do what. {@link SettingsProbe} collects those. A value that no source reveals is <em>unknown</em>,
 * and is never assumed to be the default.
 *
 * <h2>Three comparisons</h2>
 *
 * <ul>
 *   <li>{@link SettingsGuard} runs on every standby, without a token. <b>A standby relays only to a Consul server
 *       whose settings it has read, and only while its own are not weaker.</b>
 *   <li>{@link SettingsPreflight} runs on the leader before a takeover, with the operator's token. It compares every
 *       standby with every Consul server, and reports the important settings that stay unknown. If one of those
 *       protects the cluster and the standby has the weaker value, it refuses until the operator confirms the comparison. After a copy, it
 *       also asks each standby whether it has the files of a Vault CA.
 *   <li>{@code migrate check -config-dir} compares files with the {@code /v1/agent/self} of the server that it calls.
 * </ul>
 *
 * Values are JSON text by setting name, as in {@code doctor}. {@link SettingRule} says what a difference means.
 *
 * <h2>An alternative that fails</h2>
 *
 * Testing what the anonymous token may do does not reveal the default policy, because its own policies may allow or
 * deny the tested operation. The probe does that only as a fallback, for resources that those policies do not mention.
 */
@NullMarked
package dev.praetor.migration.settings;

import org.jspecify.annotations.NullMarked;
