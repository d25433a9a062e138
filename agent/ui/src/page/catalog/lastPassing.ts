import type { ServiceSummary } from '../../api/records';
import { groupBy } from '../../text/groups';
import { type Failure, findFailures, serviceKey } from './failures';
import type { InstanceRow } from './instanceRows';

export type DrainedInstance = Pick<InstanceRow, 'service' | 'node' | 'id'>;

/** DNS returns an instance with a warning, and ignores sidecars. */
const mayServe = ({ health, sidecars }: Failure) =>
    health === 'warning' || (health === 'critical' && sidecars.length > 0);

/** Returns the services that would lose an instance that still serves, and have no passing instance left. Pure. */
export function leftWithoutPassing(
    drained: readonly DrainedInstance[],
    services: readonly ServiceSummary[],
): readonly string[] {
    const byService = groupBy(drained, ({ service }) => service);
    const local = services.filter(({ PeerName }) => !PeerName);
    const failures = findFailures(new Map(local.map((each) => [serviceKey(each.Name), each])), local);
    return local
        .filter(({ Name, InstanceCount }) => {
            const targets = byService.get(Name) ?? [];
            const failing = failures.get(serviceKey(Name)) ?? [];
            const failingTargets = failing.filter(({ node, id }) =>
                targets.some((each) => each.node === node && each.id === id),
            );
            const passingTargets = targets.length - failingTargets.length;
            const passingOthers = InstanceCount - failing.length - passingTargets;
            return passingOthers <= 0 && (passingTargets > 0 || failingTargets.some(mayServe));
        })
        .map(({ Name }) => Name);
}
