/**
 * The rules that decide whether a datacenter is healthy. Pure.
 *
 * <p>{@code status} and the web UI must never disagree, so neither has rules of its own. Each caller collects
 * {@link Evidence}, and {@link Verdict} judges it. The agent does that for the web UI. {@code status} collects its own,
 * because it also has to work with Consul and with earlier releases.
 *
 * <p>The findings of {@code doctor} are part of the evidence. Each counts at the level that {@code doctor} reports,
 * unless it is only {@linkplain dev.praetor.model.doctor.Problem#isAdvisory advisory}.
 *
 * <p>A verdict passes only if nothing has failed and the catalog is current and completely visible. Maintenance is no
 * failure while another instance serves.
 */
@NullMarked
package dev.praetor.model.verdict;

import org.jspecify.annotations.NullMarked;
