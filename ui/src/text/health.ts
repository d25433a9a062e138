import type { Check, Health } from '../api/records';

const MAINTENANCE_OF_NODE = '_node_maintenance';
const MAINTENANCE_OF_SERVICE = '_service_maintenance:';

/** The ID of the check that puts a node, or with an ID an instance, in maintenance mode. */
export function maintenanceCheckId(id: string | undefined): string {
    return id === undefined ? MAINTENANCE_OF_NODE : MAINTENANCE_OF_SERVICE + id;
}

const RANK: Record<Health, number> = { passing: 0, warning: 1, critical: 2, maintenance: 3 };

/** Returns a check's health, distinguishing maintenance mode from a failure. */
export function healthOf(check: Pick<Check, 'CheckID' | 'Status'>): Health {
    if (check.CheckID === MAINTENANCE_OF_NODE || check.CheckID.startsWith(MAINTENANCE_OF_SERVICE)) {
        return 'maintenance';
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

export function worstOf(checks: readonly Pick<Check, 'CheckID' | 'Status'>[] | null): Health {
    return worst((checks ?? []).map(healthOf));
}

export function compareHealth(a: Health, b: Health): number {
    return RANK[a] - RANK[b];
}

const URGENCY: Record<Health, number> = { passing: 0, maintenance: 1, warning: 2, critical: 3 };

/** Sorts the most urgent first. Maintenance is intentional, so it ranks below warnings. */
export function byUrgency(a: Health, b: Health): number {
    return URGENCY[b] - URGENCY[a];
}
