import type { Check, Health, Instance } from '../../api/records';
import { mostUrgentCheck } from '../../text/checks';
import { byUrgency, compareHealth, worstOf } from '../../text/health';
import { placeOf } from '../../text/place';

export interface InstanceRow {
    readonly id: string;
    readonly service: string;
    readonly node: string;
    /** The health of the instance's own checks, excluding node checks. */
    readonly health: Health;
    readonly nodeHealth: Health;
    /** The most urgent check, or undefined if all pass. */
    readonly worst: Check | undefined;
    /** The address that clients connect to. */
    readonly address: string;
    readonly tags: readonly string[];
    readonly meta: Readonly<Record<string, string>>;
}

export function instanceRow({ Node, Service, Checks }: Instance): InstanceRow {
    const own = (Checks ?? []).filter((check) => check.ServiceID !== '');
    const ofNode = (Checks ?? []).filter((check) => check.ServiceID === '');
    return {
        id: Service.ID,
        service: Service.Service,
        node: Node.Node,
        health: worstOf(own),
        nodeHealth: worstOf(ofNode),
        worst: mostUrgentCheck(own, ofNode),
        address: Service.SocketPath || placeOf(Service.Address || Node.Address, Service.Port),
        tags: Service.Tags ?? [],
        meta: Service.Meta ?? {},
    };
}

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
