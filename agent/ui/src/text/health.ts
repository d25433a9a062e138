import type { CheckSummary, Health } from '../api/records';

const MAINTENANCE_OF_NODE = '_node_maintenance';
const MAINTENANCE_OF_SERVICE = '_service_maintenance:';

/** The ID of the check that puts a node, or with an ID an instance, in maintenance mode. */
export function maintenanceCheckId(id: string | undefined): string {
    return id === undefined ? MAINTENANCE_OF_NODE : MAINTENANCE_OF_SERVICE + id;
}

/** Whether a check ID is that of a drain, which an operator starts and ends and no probe reports. */
export const isMaintenance = (checkId: string) =>
    checkId === MAINTENANCE_OF_NODE || checkId.startsWith(MAINTENANCE_OF_SERVICE);

/** Returns the reason in a maintenance check's notes, or an empty string if the operator gave none. */
export const reasonIn = (notes: string) => (notes.startsWith('Maintenance mode is enabled') ? '' : notes.trim());

const RANK: Record<Health, number> = { passing: 0, warning: 1, 'other-role': 2, critical: 3, maintenance: 4 };

/** Servers have the same pattern, in `OtherRole.java`. */
const OTHER_ROLE = /^PostgreSQL \S+: wrong role: the server is a (primary|replica)$/;

/** Returns the role that a database has instead of its check's, if that is what the output reports. */
export const otherRoleIn = (output = '') => OTHER_ROLE.exec(output)?.[1];

/** Returns a check's health, distinguishing maintenance mode and a database's other role from a failure. */
export function healthOf(check: CheckSummary): Health {
    if (isMaintenance(check.CheckID)) {
        return 'maintenance';
    }
    if (check.Status === 'critical' && (check.OtherRole || otherRoleIn(check.Output))) {
        return 'other-role';
    }
    return check.Status === 'passing' || check.Status === 'warning' || check.Status === 'maintenance'
        ? check.Status
        : 'critical';
}

/** Returns the worst health, ranked as servers do when filtering for healthy instances. */
export function worst(healths: Iterable<Health>): Health {
    let result: Health = 'passing';
    for (const each of healths) {
        if (RANK[each] > RANK[result]) {
            result = each;
        }
    }
    return result;
}

export function worstOf(checks: readonly CheckSummary[] | null): Health {
    return worst((checks ?? []).map(healthOf));
}

export function compareHealth(a: Health, b: Health): number {
    return RANK[a] - RANK[b];
}

const URGENCY: Record<Health, number> = { passing: 0, 'other-role': 1, maintenance: 2, warning: 3, critical: 4 };

/** Sorts the most urgent first. Maintenance is intentional, so it ranks below warnings. */
export function byUrgency(a: Health, b: Health): number {
    return URGENCY[b] - URGENCY[a];
}
