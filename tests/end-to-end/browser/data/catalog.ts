import type { Agent } from '../support/Agent';

export type Status = 'passing' | 'warning' | 'critical';

export interface CheckData {
    readonly CheckID: string;
    readonly Name: string;
    readonly Status: Status;
    readonly Notes?: string;
    readonly Output?: string;
    readonly Type?: string;
    readonly ServiceID?: string;
}

export interface ServiceData {
    readonly ID: string;
    readonly Service: string;
    readonly Tags?: readonly string[];
    readonly Address?: string;
    readonly Port?: number;
    readonly Meta?: Readonly<Record<string, string>>;
}

export interface NodeData {
    readonly Node: string;
    readonly Address: string;
    readonly NodeMeta?: Readonly<Record<string, string>>;
    readonly Service?: ServiceData;
    readonly Checks?: readonly CheckData[];
}

/** Registers an external node, service and checks. No agent needs to run on the node. */
export async function register(agent: Agent, data: NodeData): Promise<void> {
    await agent.put('/v1/catalog/register', data);
}

/** An instance with one check. */
export function instance(node: string, service: string, status: Status, output = ''): NodeData {
    const id = `${service}-${node}`;
    return {
        Node: node,
        Address: '10.0.0.1',
        Service: { ID: id, Service: service, Port: 8080 },
        Checks: [{ CheckID: `check-${id}`, Name: 'health', Status: status, Output: output, ServiceID: id }],
    };
}
