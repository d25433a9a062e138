import { type ApiError, withQuery } from '../../api/client';
import type { Finding } from './Doctor';

// The agent judges a datacenter, by the same rules as `praetor status`. This file only presents the result.

/** The response of /v1/praetor/verdict. */
export interface VerdictReport {
    readonly Status: 'passing' | 'warning' | 'critical' | 'unknown';
    /** Sentences without periods, the most urgent first. */
    readonly Summary: readonly string[];
    readonly FilteredByACLs: boolean;
    readonly MissingServers: readonly string[];
    /** The findings of doctor that count. */
    readonly Faults: readonly Finding[];
    readonly OtherFindings: readonly Finding[];
    readonly Errors: readonly string[];
}

export const verdictPath = (dc: string) => withQuery('/v1/praetor/verdict', { dc });

export interface Verdict {
    readonly state: VerdictReport['Status'];
    readonly title: string;
    /** Further findings, worst first. */
    readonly details: readonly string[];
    /** Whether the state is unknown because of an outage, rather than for lack of time or permissions. */
    readonly hasFailed?: boolean;
}

/**
 * Presents the agent's verdict, unless this page has seen a failure that may be more recent. Pure.
 *
 * @param hasOutage whether the page finds no leader
 */
export function verdictOf(report: VerdictReport | undefined, error: ApiError | undefined, hasOutage = false): Verdict {
    if (error?.isDenied) {
        return { state: 'unknown', title: 'You cannot see any checks', details: [] };
    }
    if ((hasOutage || error !== undefined) && report?.Status !== 'unknown') {
        return { state: 'unknown', title: 'Health is unknown', details: [], hasFailed: true };
    }
    if (report === undefined) {
        return { state: 'unknown', title: 'Checking health…', details: [] };
    }
    const [title = '', ...details] = report.Summary;
    const hasFailed = report.Status === 'unknown' && (hasOutage || !report.FilteredByACLs);
    return { state: report.Status, title, details, hasFailed };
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
    // A passing verdict may still name maintenance.
    const rank = ({ state, title }: Verdict) => URGENCY.indexOf(state) + Number(title === ALL_PASSING);
    const [name, worst] = all.reduce((a, b) => (rank(b[1]) < rank(a[1]) ? b : a));
    return worst.title === ALL_PASSING
        ? { ...worst, title: `${ALL_PASSING} in ${all.length} datacenters` }
        : { ...worst, title: `${name}: ${worst.title}` };
}

const ALL_PASSING = 'All checks are passing';
const URGENCY: readonly Verdict['state'][] = ['critical', 'unknown', 'warning', 'passing'];

/** The permissions of the current token in one datacenter. */
export interface Access {
    readonly readsServices: boolean;
    readonly readsNodes: boolean;
    readonly readsOperator: boolean;
    readonly readsPeerings: boolean;
    /** Every check belongs to a node, and is hidden with it. */
    readonly seesAnyNode: boolean;
}

/** Says what the token keeps the verdict from covering, and names only the rules that it lacks. Pure. */
export function limitsOf(
    { readsServices, readsNodes, readsOperator }: Access,
    isFiltered: boolean,
    isLoggedIn: boolean,
): { readonly text: string; readonly rules: readonly string[] } | undefined {
    const rules = [
        ...(readsServices ? [] : ['service_prefix ""']),
        ...(readsNodes ? [] : ['node_prefix ""']),
        ...(readsOperator ? [] : ['operator']),
    ];
    if (isFiltered || !readsServices || !readsNodes) {
        const cause = isLoggedIn ? 'Your token cannot read everything' : 'You are not logged in';
        return { text: `${cause}, so failures may be hidden.`, rules };
    }
    return readsOperator ? undefined : { text: 'This does not include doctor’s checks of the cluster itself.', rules };
}
