import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { NOTHING } from '../../api/LiveRead';
import { useLive } from '../../api/live';
import { useOptional } from '../../api/optional';
import type { Peering } from '../../api/peering';
import { useRejections } from '../../api/reports';
import { useOutage } from '../../api/useOutage';
import { usePolled } from '../../api/usePolled';
import { Page } from '../../part/Page';
import { Problem } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import { MANY_SERVICES, useServices } from '../catalog/useServices';
import { Candidates } from '../reports/Candidates';
import { Rejections } from '../reports/Rejections';
import { Backups } from './Backups';
import { Datacenters } from './Datacenters';
import { Doctor } from './Doctor';
import { HealthChart } from './HealthChart';
import { IssueList } from './IssueList';
import { issuesOf } from './issues';
import { Peerings } from './Peerings';
import { RecentChanges } from './RecentChanges';
import { Zones } from './Zones';
import './Overview.css';
import { useAccess, useReports, useVerdict } from './reports';
import { type Autopilot, Servers } from './Servers';
import { VerdictCard } from './VerdictCard';
import { overallVerdict, verdictOf } from './verdict';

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
    const listsPeers = dc === settings.datacenter && access.value?.readsPeerings;
    const peerings = usePolled<readonly Peering[]>(listsPeers ? '/v1/peerings' : undefined, 5);
    // Servers report disabled peering with the status of a failure.
    const peers = useOptional(peerings.error?.message.includes('peering must be enabled') ? NOTHING : peerings) ?? [];
    const rejections = useRejections(dc);
    const issues = useMemo(() => rows && checks && issuesOf(checks, rows), [rows, checks]);
    const error = readError ?? access.error;
    const hasOutage = useOutage() !== undefined;
    const isStale = hasOutage || error !== undefined;
    // The lists show a change first, and then the verdict follows.
    const polled = `${rejections.length} ${peers.map(({ State }) => State)} ${hasOutage} ${autopilot.value?.Healthy}`;
    const trigger = useMemo(() => [rows, checks, polled], [rows, checks, polled]);
    const { value: report, error: verdictError } = useVerdict(dc, trigger, (rows?.length ?? 0) >= MANY_SERVICES);
    const local = verdictOf(report, error ?? verdictError, hasOutage);
    const shownError = error ?? (hasOutage ? undefined : verdictError);
    const backup = report && [...report.Faults, ...report.OtherFindings].find(({ ID }) => ID === 'backup');
    const doctor = report && <Doctor faults={report.Faults} others={report.OtherFindings} />;
    const hasFaults = hasOutage || Boolean(report?.Faults.length);
    const isPartial = isFiltered || !access.value?.readsServices || !access.value.readsNodes || report?.FilteredByACLs;

    // The list is sorted by distance and is a new array in every response, so compare its contents.
    const known = useLive<readonly string[]>('/v1/catalog/datacenters').value?.toSorted().join(' ');
    const names = useMemo(() => known?.split(' ').filter((name) => name !== dc && name !== ''), [known, dc]);
    const reports = useReports(names);
    const others =
        names &&
        new Map(names.map((name) => [name, verdictOf(reports.get(name)?.value?.verdict, reports.get(name)?.error)]));

    const verdict = overallVerdict(dc, local, others);
    // “0 down” must not stand next to a headline about another datacenter or about missing information.
    const showsCounts = verdict.state === local.state && local.state !== 'unknown';

    return (
        <Page title="Overview">
            <VerdictCard
                verdict={verdict}
                access={access.value}
                isFiltered={report?.FilteredByACLs ?? false}
                services={showsCounts ? rows : undefined}
            />
            <div class="overview">
                <div>
                    {/* A fault of the cluster comes first, because it may be the cause of the others. */}
                    {hasFaults && doctor}
                    <section class="overview-issues">
                        {shownError && <Problem error={shownError} />}
                        {report?.Errors.map((message) => (
                            <p key={message} class="short text">
                                Failed to check everything: {message}
                            </p>
                        ))}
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
                    {checks && access.value?.seesAnyNode && (
                        <HealthChart checks={checks} isPartial={Boolean(isPartial)} />
                    )}
                    {access.value && <RecentChanges />}
                    {!hasFaults && doctor}
                </div>
                <div>
                    {others !== undefined && others.size > 0 && (
                        <Datacenters verdicts={new Map([[dc, local], ...others])} reports={reports} />
                    )}
                    {peers.length > 0 && <Peerings peers={peers} />}
                    <Servers
                        autopilot={autopilot}
                        missing={report?.MissingServers ?? []}
                        isDenied={readsOperator === false}
                        services={rows}
                        checks={checks}
                        isStale={isStale}
                    />
                    <Zones autopilot={autopilot} />
                    {readsOperator && <Backups finding={backup} />}
                </div>
            </div>
        </Page>
    );
}
