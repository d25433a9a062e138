import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Peering } from '../../api/peering';
import { useRejections } from '../../api/reports';
import { useOutage } from '../../api/useOutage';
import { usePolled } from '../../api/usePolled';
import { Page } from '../../part/Page';
import { Problem } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import { useServices } from '../catalog/useServices';
import { Candidates } from '../reports/Candidates';
import { Rejections } from '../reports/Rejections';
import { Backups } from './Backups';
import { Datacenters } from './Datacenters';
import { Doctor, type Finding } from './Doctor';
import { HealthChart } from './HealthChart';
import { IssueList } from './IssueList';
import { issuesOf } from './issues';
import { Peerings } from './Peerings';
import { RecentChanges } from './RecentChanges';
import { Zones } from './Zones';
import './Overview.css';
import { coverageOf, useAccess, useReports } from './reports';
import { type Autopilot, Servers } from './Servers';
import { VerdictCard } from './VerdictCard';
import { overallVerdict, staleVerdict, verdictOf } from './verdict';

/** The start page: a verdict, the causes of all failures, recent history, and the state of servers and other sites. */
export function Overview(): JSX.Element {
    // Nothing that one token has read may support the verdict for another.
    return <Content key={useSession()?.secret} />;
}

function Content(): JSX.Element {
    const dc = useDatacenter();
    const { rows, checks, isFiltered, error: readError } = useServices(undefined);
    const access = useAccess(dc);
    const readsOperator = access.value?.readsOperator;
    const autopilot = useLive<Autopilot>(readsOperator ? withQuery('/v1/operator/autopilot/state', { dc }) : undefined);
    // Doctor checks only the agent's datacenter. It also works without a leader, when the permission check fails.
    const runsDoctor = dc === settings.datacenter && (readsOperator ?? access.error?.isDenied === false);
    const findings = usePolled<readonly Finding[]>(runsDoctor ? '/v1/praetor/doctor' : undefined, 30);
    const doctorFailures = findings.value?.filter(({ Level }) => Level === 'fail').length ?? 0;
    const listsPeers = dc === settings.datacenter && access.value?.readsPeerings;
    const peers = usePolled<readonly Peering[]>(listsPeers ? '/v1/peerings' : undefined, 5).value ?? [];
    const failingPeerings = peers.filter(({ State }) => State === 'FAILING').length;
    const rejections = useRejections(dc);
    const issues = useMemo(() => rows && checks && issuesOf(checks, rows), [rows, checks]);
    const coverage = access.value && coverageOf(access.value, isFiltered);
    const unhealthyServers = Object.values(autopilot.value?.Servers ?? {}).filter((server) => !server.Healthy).length;
    const error = readError ?? access.error;
    const hasOutage = useOutage() !== undefined;
    const isStale = hasOutage || error !== undefined;
    const latest = verdictOf(
        rows &&
            issues &&
            coverage && {
                coverage,
                services: rows,
                issues,
                unhealthyServers,
                doctorFailures: hasOutage ? 0 : doctorFailures,
                failingPeerings,
                rejectingServices: new Set(rejections.map(({ ServiceName }) => ServiceName)).size,
            },
        error,
    );
    const local = hasOutage ? staleVerdict(latest) : latest;

    // The list is sorted by distance and is a new array in every response, so compare its contents.
    const known = useLive<readonly string[]>('/v1/catalog/datacenters').value?.toSorted().join(' ');
    const names = useMemo(() => known?.split(' ').filter((name) => name !== dc && name !== ''), [known, dc]);
    const reports = useReports(names);
    const others =
        names && new Map(names.map((name) => [name, verdictOf(reports.get(name)?.value, reports.get(name)?.error)]));

    const verdict = overallVerdict(dc, local, others);
    // “0 down” must not stand next to a headline about another datacenter or about missing information.
    const showsCounts = verdict.state === local.state && local.state !== 'unknown';

    return (
        <Page title="Overview">
            <VerdictCard verdict={verdict} coverage={coverage} services={showsCounts ? rows : undefined} />
            <div class="overview">
                <div>
                    {/* Without a leader, only doctor has current information, and it names the cause. */}
                    {hasOutage && <Doctor findings={findings} />}
                    <section class="overview-issues">
                        {error && <Problem error={error} />}
                        {issues !== undefined && issues.length > 0 && (
                            <>
                                <h2>
                                    {isStale ? 'Last known causes' : 'Causes'} in {dc}
                                </h2>
                                <IssueList issues={issues} />
                            </>
                        )}
                        <Rejections reports={rejections} />
                        <Candidates />
                    </section>
                    {checks && coverage && coverage !== 'none' && (
                        <HealthChart checks={checks} isPartial={coverage !== 'all'} />
                    )}
                    {coverage && <RecentChanges />}
                    {!hasOutage && <Doctor findings={findings} />}
                </div>
                <div>
                    {others !== undefined && others.size > 0 && (
                        <Datacenters verdicts={new Map([[dc, local], ...others])} reports={reports} />
                    )}
                    {peers.length > 0 && <Peerings peers={peers} />}
                    <Servers
                        autopilot={autopilot}
                        isDenied={readsOperator === false}
                        services={rows}
                        checks={checks}
                        isStale={isStale}
                    />
                    <Zones autopilot={autopilot} />
                    {readsOperator && <Backups finding={findings.value?.find(({ ID }) => ID === 'backup')} />}
                </div>
            </div>
        </Page>
    );
}
