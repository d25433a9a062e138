import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Check, ServiceSummary } from '../../api/records';
import { FactRow } from '../../part/FactRow';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Link, useDatacenter } from '../../route/router';
import { settings } from '../../settings';
import { count } from '../../text/numbers';
import { IssueList } from './IssueList';
import { issuesOf } from './issues';
import { Servers } from './Servers';

interface Count {
    readonly Name?: string;
    readonly Total: number;
}

/** Sampled by the servers every few seconds. All fields are null until the first sample. */
interface Counts {
    readonly Nodes: readonly Count[] | null;
    readonly Services: readonly Count[] | null;
    readonly Checks: readonly Count[] | null;
}

const sum = (counts: readonly Count[] | null) => (counts ?? []).reduce((total, { Total }) => total + Total, 0);

/** The page to open during an incident: everything that is not passing, worst first, and the servers. */
export function Overview(): JSX.Element {
    const dc = useDatacenter();
    const checks = useLive<readonly Check[]>(withQuery('/v1/health/state/any', { dc, filter: 'Status != "passing"' }));
    const services = useLive<readonly ServiceSummary[]>(
        withQuery('/v1/internal/ui/services', { dc, filter: 'Checks.Status != "passing"' }),
    );
    const counts = useLive<Counts>(withQuery('/v1/internal/ui/catalog-overview', { dc })).value;
    const issues = useMemo(() => {
        const totals = counts?.Services && new Map(counts.Services.map(({ Name = '', Total }) => [Name, Total]));
        return (
            checks.value &&
            services.value &&
            issuesOf({ checks: checks.value, services: services.value, totals: totals ?? undefined })
        );
    }, [checks.value, services.value, counts]);
    const error = checks.error ?? services.error;
    return (
        <Page title="Overview">
            {counts?.Services && (
                <FactRow
                    facts={[
                        ['Services', <Link to="services">{count(counts.Services.length)}</Link>],
                        ['Instances', count(sum(counts.Services))],
                        ['Nodes', <Link to="nodes">{count(sum(counts.Nodes))}</Link>],
                        ['Health checks', count(sum(counts.Checks))],
                    ]}
                />
            )}
            <h2>{issues?.length ? `Not passing: ${count(issues.length)}` : 'Health'}</h2>
            {error && <Problem error={error} />}
            {issues === undefined && !error && <Loading />}
            {issues?.length === 0 && (
                <Empty
                    title={
                        settings.aclsEnabled ? 'All checks visible to your token are passing' : 'All checks are passing'
                    }
                >
                    Checks appear here as soon as they turn warning or critical.
                </Empty>
            )}
            {issues !== undefined && issues.length > 0 && <IssueList issues={issues} />}
            <h2>Servers</h2>
            <Servers />
        </Page>
    );
}
