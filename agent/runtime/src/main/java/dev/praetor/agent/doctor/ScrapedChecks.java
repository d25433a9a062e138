package dev.praetor.agent.doctor;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.handler.agent.MetricsRead;
import dev.praetor.base.metrics.GaugeValue;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.verdict.Alarm;
import dev.praetor.model.verdict.Evidence.Coverage;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;

/**
 * Chooses the checks that a scrape runs. Every server reports the whole verdict, so the alerts do not depend on a scrape of
 * the leader. A client agent checks only itself, so the servers' work does not grow with the number of agents. Thread-safe.
 */
public final class ScrapedChecks implements MetricsRead.Problems {

    private final DoctorEndpoint doctor;
    private final Api api;
    private final AclGuard guard;
    private final ProblemMetrics results;

    public ScrapedChecks(DoctorEndpoint doctor, Api api, AclGuard guard) {
        this.doctor = doctor;
        this.api = api;
        this.guard = guard;
        this.results = new ProblemMetrics(doctor.clock());
    }

    @Override
    public Reply<List<GaugeValue>> of(Request request, Permissions granted) {
        String token = guard.aclsDisabled() ? "" : api.parameters().token(request);
        if (!doctor.config().node().server()) {
            return results.read(
                    token,
                    () -> doctor.agentFindings(api, granted)
                            .map(findings -> ProblemMetrics.series(Alarm.of(findings), true)));
        }
        return granted.allows(Resource.OPERATOR, Access.READ, "")
                ? results.read(token, () -> checkCluster(request))
                : Reply.of(ProblemMetrics.UNCHECKED);
    }

    private Reply<List<GaugeValue>> checkCluster(Request request) {
        return VerdictEndpoint.read(
                        request, api.datacenter(), doctor.allFindings(request, api, guard), api, doctor.timers(), guard)
                .map(EvidenceReader.Result::evidence)
                .map(evidence -> ProblemMetrics.series(
                        Alarm.of(evidence), evidence.coverage() == Coverage.ALL && !evidence.isServerHealthHidden()));
    }
}
