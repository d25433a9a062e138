import type { Check, Health, Instance } from '../../api/records';
import { causeAmong, isFlapping } from '../../text/checks';
import { byUrgency, compareHealth, worstOf } from '../../text/health';
import { placeOf } from '../../text/place';
import { asSidecarCheck, indexSidecars } from './serviceState';

export interface InstanceRow {
    readonly id: string;
    readonly service: string;
    readonly node: string;
    readonly kind: string;
    readonly isImported: boolean;
    readonly isFlapping: boolean;
    /** The health of the instance's own checks and its sidecar's, excluding node checks. */
    readonly health: Health;
    readonly nodeHealth: Health;
    /** Includes the node's checks. */
    readonly checks: readonly Check[] | null;
    /** The most urgent check, or undefined if all pass. */
    readonly worst: Check | undefined;
    /** The address that clients connect to. It has no port if a config entry defines the listeners. */
    readonly address: string;
    readonly tags: readonly string[];
    readonly meta: Readonly<Record<string, string>>;
}

/** These gateways listen on the ports of their config entry, and not on the port that they register. */
export const hasListeners = (kind = '') => kind === 'api-gateway' || kind === 'ingress-gateway';

/** Adds to each instance the checks of its sidecars among the candidates. Pure. */
export function withSidecarChecks(
    instances: readonly Instance[],
    candidates: readonly Instance[],
): readonly Instance[] {
    const sidecarsOf = indexSidecars(
        candidates
            .filter(({ Service }) => Service.Proxy?.DestinationServiceName)
            .map(({ Node, Service, Checks }) => ({
                Node: Node.Node,
                ID: Service.ID,
                Destination: Service.Proxy?.DestinationServiceName,
                DestinationID: Service.Proxy?.DestinationServiceID,
                checks: (Checks ?? []).filter((check) => check.ServiceID !== ''),
            })),
    );
    return instances.map(({ Node, Service, Checks }) => {
        const added = sidecarsOf(Service.Service, Node.Node, Service.ID)
            .flatMap(({ checks }) => checks)
            .map((check) => asSidecarCheck(check, Service.Service, Service.ID));
        return { Node, Service, Checks: [...(Checks ?? []), ...added] };
    });
}

export function instanceRow({ Node, Service, Checks }: Instance): InstanceRow {
    const own = (Checks ?? []).filter((check) => check.ServiceID !== '');
    const ofNode = (Checks ?? []).filter((check) => check.ServiceID === '');
    return {
        id: Service.ID,
        service: Service.Service,
        node: Node.Node,
        kind: Service.Kind ?? '',
        isImported: Boolean(Service.PeerName),
        isFlapping: own.some(isFlapping),
        health: worstOf(own),
        nodeHealth: worstOf(ofNode),
        checks: Checks,
        worst: causeAmong(Checks ?? []),
        address:
            Service.SocketPath ||
            placeOf(Service.Address || Node.Address, hasListeners(Service.Kind) ? 0 : Service.Port),
        tags: Service.Tags ?? [],
        meta: Service.Meta ?? {},
    };
}

/** A peer manages an imported instance, and the servers manage their own service. */
export const isChangeable = (row: InstanceRow) => !row.isImported && row.service !== 'consul';

/** The health that clients see: the worse of the instance's and its node's. */
export function combinedHealth(row: InstanceRow): Health {
    return compareHealth(row.health, row.nodeHealth) < 0 ? row.nodeHealth : row.health;
}

const by = (text: (row: InstanceRow) => string) => (a: InstanceRow, b: InstanceRow) =>
    text(a) < text(b) ? -1 : text(a) > text(b) ? 1 : 0;
const byName = by((row) => `${row.id}\n${row.node}`);

/** Comparators by their name in the `sort` parameter. */
export const INSTANCE_ORDERS: Readonly<Record<string, (a: InstanceRow, b: InstanceRow) => number>> = {
    Name: byName,
    Status: (a, b) => byUrgency(combinedHealth(a), combinedHealth(b)) || byName(a, b),
    Node: by((row) => `${row.node}\n${row.id}`),
    Address: by((row) => row.address),
};

/** The properties that the instance filter searches. */
export function propertiesOfInstance(row: InstanceRow): Record<string, readonly string[]> {
    const properties: Record<string, readonly string[]> = {
        name: [row.id],
        service: [row.service],
        node: [row.node],
        address: [row.address],
        tag: row.tags,
        status: [combinedHealth(row)],
    };
    for (const [name, value] of Object.entries(row.meta)) {
        properties[`meta.${name.toLowerCase()}`] = [value];
    }
    return properties;
}
