/**
 * The rules that decide whether a datacenter is healthy. Pure.
 *
 * <p>{@code status}, the JSON of {@code doctor}, the web UI's banner and the alerts must never disagree, so none has rules of its own. Each
 * caller collects {@link Evidence}, and {@link Verdict} judges it. The agent does that for {@code doctor} and the web UI,
 * and has a server count the catalog. {@code status} has its own collector, because it lists the failures, and also has
 * to work with Consul. The web UI's lists
 * compute the state and the causes of each service themselves, and share the test cases in {@code serviceState.cases.txt} and {@code causes.cases.txt}.
 *
 * <p>The findings of {@code doctor} are part of the evidence. Each counts at the level that {@code doctor} reports,
 * unless it is only {@linkplain dev.praetor.model.doctor.Problem#isAdvisory advisory}.
 *
 * <p>A verdict passes only if nothing has failed and the catalog is current and completely visible. Maintenance is no
 * failure while another instance serves. If ACLs hide only the health of the servers, the verdict says so. A service
 * that is down only because of a suspicion is a warning: it gets no traffic, but a quick restart must not page anyone.
 */
@NullMarked
package dev.praetor.model.verdict;

import org.jspecify.annotations.NullMarked;
