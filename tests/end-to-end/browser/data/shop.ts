import type { Agent } from '../support/Agent';
import { type CheckData, register, type ServiceData, type Status } from './catalog';

const NODES = ['fra-1', 'fra-2', 'fra-3', 'ams-1'];

const REFUSED = `Get "http://10.0.1.13:8080/health": dial tcp 10.0.1.13:8080: connect: connection refused`;
const TRACE = `HTTP GET http://10.0.1.12:9000/ready: 503 Service Unavailable Output: {"status":"degraded",
 "database":"up",
 "queue":"12,408 messages behind, 300 allowed"}`;

interface Plan {
    readonly name: string;
    readonly tags: readonly string[];
    readonly port: number;
    readonly team: string;
    /** The check status and output of the instance on each node, in node order. */
    readonly states: readonly (readonly [Status, string])[];
}

const FINE: readonly [Status, string] = ['passing', 'HTTP GET http://127.0.0.1/health: 200 OK Output: ok'];

const SERVICES: readonly Plan[] = [
    { name: 'basket', tags: ['v3', 'blue'], port: 8080, team: 'shop', states: [FINE, FINE, ['critical', REFUSED]] },
    { name: 'orders', tags: ['v12'], port: 9000, team: 'shop', states: [FINE, ['warning', TRACE]] },
    { name: 'payments', tags: ['v7', 'pci'], port: 8443, team: 'money', states: [FINE, FINE, FINE, FINE] },
    { name: 'search', tags: ['primary', 'replica'], port: 9200, team: 'find', states: [FINE, FINE] },
    { name: 'mail', tags: [], port: 25, team: 'post', states: [FINE] },
    { name: 'postgres', tags: ['primary'], port: 5432, team: 'data', states: [FINE, FINE] },
    { name: 'pictures', tags: ['v2', 'cdn'], port: 8081, team: 'shop', states: [FINE, FINE, FINE] },
];

const KEYS: Readonly<Record<string, string>> = {
    'shop/basket/settings.json':
        '{\n  "currency": "EUR",\n  "limits": { "items": 100, "total": 5000 },\n  "guests": true\n}',
    'shop/basket/colour': 'blue',
    'shop/orders/application.yml':
        'server:\n  port: 9000\norders:\n  # days\n  keep: 90\n  states: [new, paid, sent]\n',
    'shop/orders/run.sh': '#!/bin/sh\nset -e\nexec java -jar "$HOME/orders.jar"\n',
    'shop/readme': 'Shop configuration. Check with the team before changing it.',
    'infra/nomad.hcl': 'datacenter = "fra"\nserver {\n  enabled = true\n}\n',
    'infra/empty': '',
    'infra/binary': '\u0000\u0001\u0002\uFFFD',
};

/** Creates a realistic cluster: a few services, some of them degraded, and their configuration keys. */
export async function fillShop(agent: Agent): Promise<void> {
    // A registration without node metadata would clear it, so every registration includes it.
    const nodeAt = (index: number) => ({
        Node: NODES[index] ?? '',
        Address: `10.0.1.${index + 11}`,
        NodeMeta: { rack: `r${index}` },
    });
    for (const index of NODES.keys()) {
        const alive: CheckData = {
            CheckID: 'ssh',
            Name: 'SSH reachable',
            Status: 'passing',
            Output: 'TCP connect: Success',
        };
        await register(agent, { ...nodeAt(index), Checks: [alive] });
    }
    for (const plan of SERVICES) {
        for (const [index, [Status, Output]] of plan.states.entries()) {
            const Service = serviceOf(plan, index);
            const check = {
                CheckID: `${Service.ID}-health`,
                Name: 'HTTP health check',
                Type: 'http',
                ServiceID: Service.ID,
            };
            await register(agent, { ...nodeAt(index), Service, Checks: [{ ...check, Status, Output }] });
        }
    }
    for (const [key, value] of Object.entries(KEYS)) {
        await agent.put(`/v1/kv/${key}`, value);
    }
}

function serviceOf({ name, tags, port, team }: Plan, index: number): ServiceData {
    const Meta = { team, version: tags[0] ?? 'none' };
    return { ID: `${name}-${index + 1}`, Service: name, Tags: tags, Port: port, Address: `10.0.1.${index + 11}`, Meta };
}
