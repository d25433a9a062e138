import type { Check, CheckSummary, Health, InstanceSummary, ServiceSummary } from '../../api/records';
import { groupBy } from '../../text/groups';
import { worstOf } from '../../text/health';
import { asSidecarCheck, indexSidecars } from './serviceState';

/** Finds the failing instances of all services in their summaries, without loading each service. Pure. */

/** An instance that is not passing. */
export interface Failure {
    readonly node: string;
    readonly id: string;
    readonly health: Health;
    /** The IDs of its failing sidecars. */
    readonly sidecars: readonly string[];
    /** Whether it is a sidecar whose failure counts for the instance behind it. */
    readonly isAttributed: boolean;
}

/** Identifies a service. An imported service may have the name of a local one. */
export const serviceKey = (name: string, peer = '') => `${peer}/${name}`;

const instanceKey = (node: string, id: string) => `${node}\n${id}`;

/**
 * Returns the failing instances by service key.
 *
 * @param all the summaries by service key, which list the instances that sidecars may belong to
 * @param failing more recent summaries, with at least the instances that are not passing
 */
export function findFailures(
    all: ReadonlyMap<string, ServiceSummary>,
    failing: readonly ServiceSummary[],
): ReadonlyMap<string, readonly Failure[]> {
    const failures = new Map<string, readonly Failure[]>();
    for (const [peer, services] of groupBy(failing, (service) => service.PeerName ?? '')) {
        const proxies = services.flatMap(
            (service) => service.Instances?.filter((each) => each.Destination && each.Failing) ?? [],
        );
        const proxied = new Set(proxies.map((proxy) => proxy.Destination));
        const sidecarsOf = indexSidecars(proxies);
        const paired = services.map(({ Name, Instances = [] }) => {
            const key = serviceKey(Name, peer);
            const instances = proxied.has(Name)
                ? withPassing(Instances, all.get(key)).map((own) => ({
                      own,
                      sidecars: sidecarsOf(Name, own.Node, own.ID),
                  }))
                : Instances.map((own) => ({ own, sidecars: NONE }));
            return { key, instances };
        });
        const attributed = new Set(paired.flatMap(({ instances }) => instances.flatMap(({ sidecars }) => sidecars)));
        for (const { key, instances } of paired) {
            const found = instances.map(({ own, sidecars }) => ({
                node: own.Node,
                id: own.ID,
                health: worstOf([own, ...sidecars].flatMap((each): readonly CheckSummary[] => each.Failing ?? [])),
                sidecars: sidecars.map((each) => each.ID),
                isAttributed: attributed.has(own),
            }));
            failures.set(
                key,
                found.filter(({ health }) => health !== 'passing'),
            );
        }
    }
    return failures;
}

const NONE: readonly InstanceSummary[] = [];

/** Adds the instances that only an older summary lists. They are passing now, whatever it says. */
function withPassing(
    recent: readonly InstanceSummary[],
    older: ServiceSummary | undefined,
): readonly InstanceSummary[] {
    const known = new Set(recent.map(({ Node, ID }) => instanceKey(Node, ID)));
    return recent.concat(
        (older?.Instances ?? []).flatMap(({ Node, ID }) => (known.has(instanceKey(Node, ID)) ? [] : { Node, ID })),
    );
}

/** Returns the full checks behind a failure. They are loaded separately, so some may be missing for a moment. */
export type ChecksOf = (service: ServiceSummary, failure: Failure) => readonly Check[];

export function indexChecks(checks: readonly Check[]): ChecksOf {
    const byInstance = groupBy(checks, (check) => instanceKey(check.Node, check.ServiceID));
    return ({ Name, PeerName }, { node, id, health, sidecars }) => {
        if (PeerName) {
            return [{ ...IMPORTED_CHECK, PeerName, Node: node, ServiceName: Name, ServiceID: id, Status: health }];
        }
        const of = (instance: string) => byInstance.get(instanceKey(node, instance)) ?? [];
        return [...of(id), ...of(''), ...sidecars.flatMap(of).map((check) => asSidecarCheck(check, Name, id))];
    };
}

/** An imported instance has one check, with nothing but a status. */
const IMPORTED_CHECK = {
    CheckID: '',
    Name: '',
    Notes: '',
    Output: '',
    Type: '',
    Interval: '',
    Timeout: '',
    CreateIndex: 0,
    ModifyIndex: 0,
};
