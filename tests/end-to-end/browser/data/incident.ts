import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Agent } from '../support/Agent';
import { freePorts } from '../support/ports';
import { register } from './catalog';

const TEAMS = [
    'analytics',
    'billing',
    'checkout',
    'identity',
    'inventory',
    'ledger',
    'loyalty',
    'notify',
    'search',
    'shipping',
];
const PARTS = ['api', 'web', 'db', 'cache', 'worker', 'indexer', 'gateway', 'exporter', 'scheduler', 'admin'];

/** 200 service names. */
export const NAMES = ['', 'eu-'].flatMap((region) =>
    TEAMS.flatMap((team) => PARTS.map((part) => `${region}${team}-${part}`)),
);

const node = (index: number) => ({ Node: `app-${101 + (index % 25)}`, Address: `10.1.0.${1 + (index % 25)}` });

/**
 * Registers 200 services with three instances each on 25 nodes, and a full disk on `app-104`, which runs 24 of them.
 * Two more services have checks that the agent runs: `payments-api` refuses connections, and `orders-api` returns 503
 * with a JSON body. Returns a function that stops the server behind `orders-api`.
 */
export async function fillIncident(agent: Agent): Promise<() => void> {
    for (let index = 0; index < 25; index += 1) {
        const isFull = node(index).Node === 'app-104';
        const Output = isFull ? 'DISK CRITICAL - /var is 100% full (0 MB free)' : 'DISK OK';
        await register(agent, {
            ...node(index),
            Checks: [{ CheckID: 'disk', Name: 'Disk space', Status: isFull ? 'critical' : 'passing', Output }],
        });
    }
    const instances = NAMES.flatMap((Service, index) =>
        [0, 1, 2].map((copy) => ({
            Service: {
                Verb: 'set',
                Node: node(index + 7 * copy).Node,
                Service: {
                    ID: `${Service}-${copy}`,
                    Service,
                    Port: 20_000 + index,
                    Tags: ['prod', `v${1 + (index % 3)}`],
                },
            },
        })),
    );
    for (let from = 0; from < instances.length; from += 100) {
        await agent.put('/v1/txn', instances.slice(from, from + 100));
    }

    const server = createServer((_, response) =>
        response.writeHead(503).end('{"status":"DOWN","database":{"error":"too many connections"}}'),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const [closed] = await freePorts(1);
    for (const [Name, Port] of [
        ['payments-api', closed],
        ['orders-api', (server.address() as AddressInfo).port],
    ]) {
        await agent.put('/v1/agent/service/register', {
            Name,
            Port,
            Check: { HTTP: `http://127.0.0.1:${Port}/health`, Interval: '1s' },
        });
    }
    return () => {
        server.closeAllConnections();
        server.close();
    };
}
