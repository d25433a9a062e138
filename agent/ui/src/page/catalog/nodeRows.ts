import type { Check, Health, Node, ServiceSummary } from '../../api/records';
import { isAgentless } from '../../text/agentless';
import { worstFirst } from '../../text/checks';
import { groupBy } from '../../text/groups';
import { byUrgency, healthOf, worstOf } from '../../text/health';
import { apiVersion, compareVersions } from '../../text/version';

export interface NodeRow {
    readonly name: string;
    readonly address: string;
    readonly version: string;
    readonly health: Health;
    /** The node's most urgent check, or undefined if all pass. */
    readonly worst: Check | undefined;
    /** The number of services on the node, or undefined until known. */
    readonly services: number | undefined;
    /** The number of those services with a check that is not passing on this node. */
    readonly failing: number;
    readonly isLeader: boolean;
    readonly meta: Readonly<Record<string, string>>;
}

/** Data loaded separately, because the combined response is too large to watch. */
export interface NodeSources {
    readonly nodes: readonly Node[];
    /** The node and instance checks that are not passing. */
    readonly failing: readonly Check[];
    readonly services: readonly ServiceSummary[] | undefined;
    readonly leader: string | undefined;
    /** Versions by node name, from gossip. */
    readonly versions: ReadonlyMap<string, string>;
}

export function nodeRows({ nodes, failing, services, leader, versions }: NodeSources): readonly NodeRow[] {
    const checks = groupBy(
        failing.filter((check) => healthOf(check) !== 'other-role'),
        (check) => check.Node,
    );
    const counts = new Map<string, number>();
    for (const node of (services ?? []).flatMap((service) => (service.PeerName ? [] : (service.Nodes ?? [])))) {
        counts.set(node, (counts.get(node) ?? 0) + 1);
    }
    return nodes.map((node) => {
        const found = checks.get(node.Node) ?? [];
        const own = found.filter((check) => check.ServiceID === '');
        return {
            name: node.Node,
            address: isAgentless(node.Node) ? '' : node.Address,
            version: versionOf(node, versions),
            health: worstOf(own),
            worst: worstFirst(own)[0],
            services: services && (counts.get(node.Node) ?? 0),
            failing: new Set(found.filter((check) => check.ServiceID !== '').map((check) => check.ServiceName)).size,
            isLeader: node.Node === leader,
            meta: node.Meta ?? {},
        };
    });
}

/** Node metadata has only the compatible Consul version, which does not tell Praetor and Consul apart. */
export function versionOf(node: Node, gossiped: ReadonlyMap<string, string>): string {
    return gossiped.get(node.Node) ?? apiVersion(node.Meta?.['consul-version']);
}

const byName = (a: NodeRow, b: NodeRow) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);

/** Comparators by their name in the `sort` parameter. Consul's UI uses `Node` for the name. */
export const NODE_ORDERS: Readonly<Record<string, (a: NodeRow, b: NodeRow) => number>> = {
    Name: byName,
    Node: byName,
    Status: (a, b) => byUrgency(a.health, b.health) || b.failing - a.failing || byName(a, b),
    Services: (a, b) => (a.services ?? 0) - (b.services ?? 0) || byName(a, b),
    Version: (a, b) => compareVersions(a.version, b.version) || byName(a, b),
};

/** The properties that the node filter searches. */
export function propertiesOfNode(row: NodeRow): Record<string, readonly string[]> {
    const properties: Record<string, readonly string[]> = {
        name: [row.name],
        address: [row.address],
        version: [row.version],
        status: [row.health],
        is: row.isLeader ? ['leader'] : [],
    };
    for (const [name, value] of Object.entries(row.meta)) {
        properties[`meta.${name.toLowerCase()}`] = [value];
    }
    return properties;
}
