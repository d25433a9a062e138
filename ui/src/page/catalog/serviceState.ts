import type { Check, Health, ServiceSummary } from '../../api/records';
import { mostUrgentCheck } from '../../text/checks';
import { groupBy } from '../../text/groups';
import { healthOf, worstOf } from '../../text/health';

/** `down`: clients can discover no instance. `degraded`: some instances are critical, but others still serve. */
export type ServiceState = 'down' | 'degraded' | 'warning' | 'maintenance' | 'passing';

/** Most urgent first. */
export const STATES: readonly ServiceState[] = ['down', 'degraded', 'warning', 'maintenance', 'passing'];

/** Returns the state of a service from the health of each of its instances. Pure. */
export function stateOf(instances: readonly Health[]): ServiceState {
    if (instances.length > 0 && instances.every((health) => health === 'critical' || health === 'maintenance')) {
        return 'down';
    }
    if (instances.includes('critical')) {
        return 'degraded';
    }
    return STATES.find((state) => instances.some((health) => health === state)) ?? 'passing';
}

/** The checks that are not passing, indexed by node and by service. */
export interface FailingChecks {
    readonly ofNode: ReadonlyMap<string, readonly Check[]>;
    readonly ofService: ReadonlyMap<string, readonly Check[]>;
}

export function indexChecks(checks: readonly Check[]): FailingChecks {
    return {
        ofNode: groupBy(
            checks.filter((check) => check.ServiceID === ''),
            (check) => check.Node,
        ),
        ofService: groupBy(
            checks.filter((check) => check.ServiceID !== ''),
            (check) => check.ServiceName,
        ),
    };
}

export interface Diagnosis {
    readonly state: ServiceState;
    /** The check that best explains the state. */
    readonly cause: Check | undefined;
}

/**
 * Derives the state of a service without loading its instances. Pure.
 *
 * @param failed the summary of its instances that are not passing
 * @param total the number of all its instances
 */
export function diagnose(failed: ServiceSummary, total: number, checks: FailingChecks): Diagnosis {
    const own = groupBy(checks.ofService.get(failed.Name) ?? [], (check) => check.Node);
    const instances = (failed.Nodes ?? []).flatMap((node) => {
        const ofNode = checks.ofNode.get(node) ?? [];
        const byInstance = [...groupBy(own.get(node) ?? [], (check) => check.ServiceID).values()];
        return (byInstance.length > 0 ? byInstance : [[]]).map((found) => ({ own: found, ofNode }));
    });
    // The checks are loaded separately and may lag behind the summary.
    const assumed = failed.ChecksCritical > 0 ? 'critical' : 'warning';
    const healths = instances
        .map((each) => worstOf([...each.own, ...each.ofNode]))
        .map((health) => (health === 'passing' ? assumed : health));
    if (healths.length === 0) {
        healths.push(assumed);
    }
    // Instances that are missing from the list have no failing check of their own, so they share their node's health.
    const nodes = instances.map((each) => worstOf(each.ofNode)).filter((health) => health !== 'passing');
    const unlisted =
        instances.length < failed.InstanceCount && nodes.every((health) => health === 'warning') ? nodes : [];
    const state = stateOf([...healths, ...unlisted, ...(failed.InstanceCount < total ? ['passing' as const] : [])]);

    const causes = instances.flatMap(
        (each) =>
            [...each.own, ...each.ofNode].find((check) => healthOf(check) === 'maintenance') ??
            mostUrgentCheck(each.own, each.ofNode) ??
            [],
    );
    return { state, cause: mostUrgentCheck(causes, []) };
}
