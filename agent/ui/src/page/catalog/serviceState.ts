import type { Check, Health, InstanceSummary } from '../../api/records';
import { groupBy } from '../../text/groups';
import { count } from '../../text/numbers';

// The rules for a service's health, which every page uses. An instance is as healthy as the worst of its own checks,
// its node's and its sidecar's. The service's state follows from its instances. A database in its other role
// does not serve, but is no failure as long as another instance does. The verdict has the same rules
// (`ServiceHealth.java`), and both are tested against `serviceState.cases.txt`.

/** `down`: clients can discover no instance. `degraded`: some instances are critical, but others still serve. */
export type ServiceState = 'down' | 'degraded' | 'warning' | 'maintenance' | 'passing' | 'unknown';

/** Most urgent first. */
export const STATES: readonly ServiceState[] = ['down', 'degraded', 'warning', 'maintenance', 'passing', 'unknown'];

/** Returns the state of a service from the health of each of its instances. Pure. */
export function stateOf(instances: readonly Health[]): ServiceState {
    if (instances.length === 0) {
        return 'unknown';
    }
    if (instances.every((health) => health !== 'passing' && health !== 'warning')) {
        return 'down';
    }
    if (instances.includes('critical')) {
        return 'degraded';
    }
    return STATES.find((state) => instances.some((health) => health === state)) ?? 'passing';
}

/** Returns a lookup for an instance's sidecars. A proxy that names no instance serves all of them on its node. */
export function indexSidecars<Proxy extends InstanceSummary>(
    proxies: readonly Proxy[],
): (service: string, node: string, id: string) => readonly Proxy[] {
    const byInstance = groupBy(proxies, (each) => `${each.Destination}\n${each.Node}\n${each.DestinationID ?? ''}`);
    return (service, node, id) => [id, ''].flatMap((each) => byInstance.get(`${service}\n${node}\n${each}`) ?? []);
}

/** Presents a sidecar's check as a check of the instance behind it. */
export function asSidecarCheck(check: Check, service: string, id: string): Check {
    return { ...check, ServiceName: service, ServiceID: id, Sidecar: check.ServiceName };
}

/** Says how many instances pass, among those that are expected to. Pure. */
export function passingText(instances: readonly Health[]): string {
    const number = (wanted: Health) => instances.filter((health) => health === wanted).length;
    const others = stateOf(instances) === 'down' ? 0 : number('other-role');
    const text = `${count(number('passing'))} of ${count(instances.length - others)}`;
    return others === 0 ? text : `${text}, ${otherRoleText(others)}`;
}

export const otherRoleText = (instances: number) => `${count(instances)} in other role`;
