import type { Check } from '../api/records';
import { byUrgency, healthOf, otherRoleIn, reasonIn } from './health';
import { errorOf } from './output';

/** The check that reports a node's gossip status. */
export const SERF_HEALTH = 'serfHealth';

/** Whether the service's flap window holds a check critical. */
export const isFlapping = (check: Check) => check.Status === 'critical' && check.Output.startsWith('Flapping:');

/** Sorts checks by urgency, then by name. Pure. */
export function worstFirst<C extends Check>(checks: readonly C[] | null | undefined): readonly C[] {
    return [...(checks ?? [])].sort(
        (a, b) => byUrgency(healthOf(a), healthOf(b)) || (a.Name < b.Name ? -1 : a.Name > b.Name ? 1 : 0),
    );
}

/**
 * Returns the most urgent check, or undefined if all pass. An instance check wins over an equally bad node check,
 * unless the node's agent is unreachable, because then no other checks run. A sidecar's checks come last,
 * because one of them mirrors the others. Pure.
 */
export function mostUrgentCheck<C extends Check>(own: readonly C[], ofNode: readonly C[]): C | undefined {
    const failing = [...worstFirst(own), ...worstFirst(ofNode)].filter((check) => check.Status !== 'passing');
    return (
        failing.find((check) => check.CheckID === SERF_HEALTH) ??
        failing.sort(
            (a, b) => byUrgency(healthOf(a), healthOf(b)) || Number('Sidecar' in a) - Number('Sidecar' in b),
        )[0]
    );
}

/** Returns the check that best explains the health of one instance or node. Maintenance explains all other failures. */
export function causeAmong(checks: readonly Check[]): Check | undefined {
    return (
        checks.find((check) => healthOf(check) === 'maintenance') ??
        mostUrgentCheck(
            checks.filter((check) => check.ServiceID !== ''),
            checks.filter((check) => check.ServiceID === ''),
        )
    );
}

/** A longer name follows the error, so that a narrow column cuts off the name instead. */
const MAX_LEADING_NAME = 20;

/** Summarizes a check as its name and its error. Pure. */
export function summaryOf(check: Pick<Check, 'CheckID' | 'Name' | 'Notes' | 'Output' | 'Status'>): string {
    if (healthOf(check) === 'maintenance') {
        const reason = reasonIn(check.Notes);
        return reason === '' ? 'In maintenance mode' : `In maintenance mode: ${reason}`;
    }
    if (healthOf(check) === 'other-role') {
        return `The database is a ${otherRoleIn(check.Output)}`;
    }
    if (check.CheckID === SERF_HEALTH) {
        return 'Agent is unreachable';
    }
    const line = errorOf(check.Output) || 'no output yet';
    const name = check.Name || check.CheckID;
    // The default check name adds no information.
    if (/^Service '.*' check$/.test(name)) {
        return line;
    }
    return name.length > MAX_LEADING_NAME ? `${line} (${name})` : `${name}: ${line}`;
}

/**
 * Summarizes a check for a service or instance row. A node check names its node, and a check without output shows the
 * suggested fix, if known. A drain shows its reason. Pure.
 */
export function causeOf(check: Check, remedy = ''): string {
    if (check.PeerName) {
        // Peers export only the combined status of an instance.
        return `Peer ${check.PeerName} reports ${check.ServiceID} as ${check.Status}`;
    }
    if (check.Sidecar && !/sidecar/i.test(summaryOf(check))) {
        return `Sidecar: ${summaryOf(check)}`;
    }
    if (check.CheckID === SERF_HEALTH) {
        return `The agent on ${check.Node} is unreachable`;
    }
    if (check.ServiceID === '') {
        return `${check.Node}: ${summaryOf(check)}`;
    }
    const isUnexplained = check.Output === '' && healthOf(check) !== 'maintenance';
    return isUnexplained && remedy !== '' ? remedy.replaceAll('`', '') : summaryOf(check);
}

/** Like `causeOf`, for the check that explains the state of a whole service. Pure. */
export function causeOfService(check: Check, remedy = ''): string {
    if (healthOf(check) !== 'other-role') {
        return causeOf(check, remedy);
    }
    return `No database is a ${otherRoleIn(check.Output) === 'primary' ? 'replica' : 'primary'}`;
}
