import { useEffect, useMemo, useState } from 'preact/hooks';
import { read, withQuery } from '../../api/client';
import { type Live, NOTHING } from '../../api/LiveRead';
import { poll, withTimeout } from '../../api/poll';
import type { Check, ServiceSummary } from '../../api/records';
import { useFetchedOrError } from '../../api/useFetched';
import { settings } from '../../settings';
import { serviceRows } from '../catalog/serviceRows';
import { failingChecksPath, failingServicesPath, servicesPath } from '../catalog/useServices';
import { type Issue, issuesOf } from './issues';
import { type Access, type VerdictReport, verdictPath } from './verdict';

const POLL_SECONDS = 10;
const TIMEOUT_SECONDS = 15;

async function loadAccess(dc: string, signal: AbortSignal): Promise<Access> {
    if (!settings.aclsEnabled) {
        return { readsServices: true, readsNodes: true, readsOperator: true, readsPeerings: true, seesAnyNode: true };
    }
    const body = ['service', 'node', 'operator', 'peering'].map((Resource) => ({
        Resource,
        Access: 'read',
        Segment: '',
    }));
    const path = withQuery('/v1/internal/acl/authorize', { dc });
    const { value } = await read<readonly { Allow: boolean }[]>(path, { method: 'POST', body, signal, isRead: true });
    const [readsServices = false, readsNodes = false, readsOperator = false, readsPeerings = false] = value.map(
        (each) => each.Allow,
    );
    const seesAnyNode =
        readsNodes ||
        (await read<readonly unknown[]>(withQuery('/v1/catalog/nodes', { dc }), { signal })).value.length > 0;
    return { readsServices, readsNodes, readsOperator, readsPeerings, seesAnyNode };
}

export function useAccess(dc: string): Live<Access> {
    const [state, setState] = useState<Live<Access>>(NOTHING);
    useEffect(() => {
        const end = new AbortController();
        const load = (signal: AbortSignal) => withTimeout((inner) => loadAccess(dc, inner), TIMEOUT_SECONDS, signal);
        void poll(load, setState, POLL_SECONDS, end.signal);
        return () => end.abort();
    }, [dc]);
    return state;
}

/** Follows the verdict on the selected datacenter. It is reloaded regularly, and soon after `trigger` changes. */
export function useVerdict(dc: string, trigger: unknown, isLarge: boolean): Live<VerdictReport> {
    const [tick, setTick] = useState(0);
    useEffect(() => {
        const timer = setInterval(() => setTick((old) => old + 1), POLL_SECONDS * 1000);
        return () => clearInterval(timer);
    }, []);
    const either = useMemo(() => [trigger, tick], [trigger, tick]);
    return useFetchedOrError<VerdictReport>(verdictPath(dc), either, isLarge ? 5 : 1);
}

/** The verdict on another datacenter, and its worst cause. */
export interface Report {
    readonly verdict: VerdictReport;
    readonly issue?: Issue | undefined;
}

async function loadReport(dc: string, signal: AbortSignal): Promise<Report> {
    const verdict = (await read<VerdictReport>(verdictPath(dc), { signal })).value;
    if (verdict.Status === 'passing' || verdict.Status === 'unknown') {
        return { verdict };
    }
    const checks = await read<readonly Check[]>(failingChecksPath(dc), { signal });
    const failing = await read<readonly ServiceSummary[]>(failingServicesPath(dc), { signal });
    if (checks.value.length === 0 && failing.value.length === 0) {
        return { verdict };
    }
    const all = await read<readonly ServiceSummary[]>(servicesPath(dc), { signal });
    return { verdict, issue: issuesOf(checks.value, serviceRows(all.value, failing.value, checks.value))[0] };
}

/** Browsers allow six connections per server, and the selected datacenter needs most of them. */
const CONNECTIONS = 2;

/** Polls the health of other datacenters. `names` must be stable across renders. */
export function useReports(names: readonly string[] | undefined): ReadonlyMap<string, Live<Report>> {
    const [reports, setReports] = useState<ReadonlyMap<string, Live<Report>>>(new Map());
    useEffect(() => {
        const end = new AbortController();
        const queues: Promise<unknown>[] = [];
        for (const [index, dc] of (names ?? []).entries()) {
            const load = (signal: AbortSignal) => {
                const run = () => withTimeout((inner) => loadReport(dc, inner), TIMEOUT_SECONDS, signal);
                const result = (queues[index % CONNECTIONS] ?? Promise.resolve()).then(run, run);
                queues[index % CONNECTIONS] = result;
                return result;
            };
            void poll(load, (state) => setReports((old) => new Map(old).set(dc, state)), POLL_SECONDS, end.signal);
        }
        return () => end.abort();
    }, [names]);
    return reports;
}
