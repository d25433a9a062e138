import type { ApiError } from '../../api/client';
import type { State } from '../../part/Status';
import { counted } from '../../text/numbers';
import type { ServiceRow } from '../catalog/serviceRows';
import type { Issue } from './issues';

/**
 * How much of a datacenter's health the token can read. Servers do not tell an anonymous caller whether they hid
 * results, so `anonymous` can never be confirmed to be `all`.
 */
export type Coverage = 'all' | 'anonymous' | 'some' | 'none';

/** The health of a datacenter, as far as the token can read it. */
export interface Report {
    readonly coverage: Coverage;
    readonly services: readonly ServiceRow[];
    readonly issues: readonly Issue[];
    /** The number of servers that autopilot considers unhealthy. */
    readonly unhealthyServers: number;
    /** The number of doctor's findings with the level `fail`, if known. */
    readonly doctorFailures?: number;
    /** The number of peerings whose connection is down, if known. */
    readonly failingPeerings?: number;
    /** The number of services with an instance that rejects its configuration, if known. */
    readonly rejectingServices?: number;
}

export interface Verdict {
    readonly state: State;
    readonly title: string;
    /** Further findings, worst first. */
    readonly details: readonly string[];
    /** Whether the state is unknown because a request failed, which may itself be the outage. */
    readonly hasFailed?: boolean;
}

const HIDDEN: Readonly<Record<Coverage, string | undefined>> = {
    all: undefined,
    anonymous: 'No failures are visible without a token',
    some: 'No failures are visible, but your token cannot see all checks',
    none: 'You cannot see any checks',
};

/** Sums up a datacenter. The state is `passing` only for a current and complete report without failures. Pure. */
export function verdictOf(report: Report | undefined, error: ApiError | undefined): Verdict {
    if (error !== undefined) {
        return {
            state: 'unknown',
            title: error.isDenied ? 'You cannot see any checks' : 'Health is unknown',
            hasFailed: !error.isDenied,
            details: [],
        };
    }
    if (report === undefined) {
        return { state: 'unknown', title: 'Checking health…', details: [] };
    }
    const services = (state: State) => report.services.filter((row) => row.isListed && row.state === state).length;
    const nodes = (state: State) =>
        new Set(report.issues.flatMap((issue) => (issue.health === state ? issue.nodes : []))).size;
    const counts: readonly (readonly [State, number, string, string])[] = [
        ['down', services('down'), 'service', 'down'],
        ['critical', report.unhealthyServers, 'server', 'unhealthy'],
        ['degraded', services('degraded'), 'service', 'degraded'],
        ['critical', nodes('critical'), 'node', 'failing'],
        ['critical', report.failingPeerings ?? 0, 'peering', 'failing'],
        ['critical', report.doctorFailures ?? 0, 'doctor check', 'failing'],
        ['warning', report.rejectingServices ?? 0, 'service', 'rejecting a configuration change'],
        ['warning', services('warning'), 'service', 'reporting warnings'],
        ['warning', nodes('warning'), 'node', 'reporting warnings'],
        ['maintenance', nodes('maintenance'), 'node', 'in maintenance'],
        ['maintenance', services('maintenance'), 'service', 'partly in maintenance'],
    ];
    const findings = counts
        .filter(([, number]) => number > 0)
        .map(([state, number, noun, text]) => ({
            state,
            title: `${counted(number, noun)} ${number === 1 ? 'is' : 'are'} ${text}`,
        }));
    // The checks can arrive before the services that they affect.
    const [issue] = report.issues;
    const worst = findings[0] ?? (issue && { state: issue.health, title: 'Some checks are not passing' });
    const titles = findings.map((finding) => finding.title);
    const hidden = HIDDEN[report.coverage];
    if (hidden !== undefined && (worst === undefined || worst.state === 'maintenance')) {
        return { state: 'unknown', title: hidden, details: titles };
    }
    return worst
        ? { ...worst, details: titles.slice(1) }
        : { state: 'passing', title: 'All checks are passing', details: [] };
}

/** Without a leader, checks cannot report, so a verdict describes only the past. Pure. */
export function staleVerdict({ state, title, details }: Verdict): Verdict {
    return {
        state: 'unknown',
        title: 'Health is unknown without a leader',
        details: state === 'unknown' ? [] : [`Last known state: ${title}`, ...details],
        hasFailed: true,
    };
}

/**
 * Extends the verdict on the selected datacenter to the others. Pure.
 *
 * @param others undefined while the list of datacenters is unknown
 */
export function overallVerdict(
    datacenter: string,
    local: Verdict,
    others: ReadonlyMap<string, Verdict> | undefined,
): Verdict {
    if (others === undefined) {
        return local.state === 'passing'
            ? {
                  ...local,
                  state: 'unknown',
                  title: `All checks in ${datacenter} are passing; other datacenters are unknown`,
              }
            : local;
    }
    if (others.size === 0) {
        return local;
    }
    const all = [[datacenter, local] as const, ...others];
    const [name, worst] = all.reduce((a, b) => (URGENCY.indexOf(b[1].state) < URGENCY.indexOf(a[1].state) ? b : a));
    return worst.state === 'passing'
        ? { ...worst, title: `All checks are passing in ${all.length} datacenters` }
        : { ...worst, title: `${name}: ${worst.title}` };
}

const URGENCY: readonly State[] = ['down', 'critical', 'degraded', 'unknown', 'warning', 'maintenance', 'passing'];
