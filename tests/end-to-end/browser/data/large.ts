import type { Agent } from '../support/Agent';

/** The maximum number of operations in a transaction. */
const OPERATIONS = 128;

type Operation = Readonly<Record<string, unknown>>;

/** Runs any number of operations in as few requests as possible. */
async function transact(agent: Agent, operations: Iterable<Operation>): Promise<void> {
    let part: Operation[] = [];
    for (const operation of operations) {
        part.push(operation);
        if (part.length === OPERATIONS) {
            await agent.put('/v1/txn', part);
            part = [];
        }
    }
    if (part.length > 0) {
        await agent.put('/v1/txn', part);
    }
}

const nodeName = (number: number) => `node-${number % 500}`;

/** The operation that sets the check of a service's first instance. Requires `fillServices`. */
export function setCheck(service: number, isPassing: boolean): Operation {
    return checkOf(service, 0, isPassing);
}

function checkOf(service: number, instance: number, isPassing: boolean): Operation {
    const ServiceID = `service-${service}-${instance}`;
    const Check = {
        Node: nodeName(service * 7 + instance),
        CheckID: `check-${ServiceID}`,
        Name: 'HTTP health check',
        Status: isPassing ? 'passing' : 'critical',
        Output: isPassing ? 'HTTP GET http://10.0.0.1:8080/health: 200 OK' : 'connection refused',
        ServiceID,
    };
    return { Check: { Verb: 'set', Check } };
}

/** Registers services with the given number of instances each, spread over 500 nodes. */
export async function fillServices(agent: Agent, services: number, instances: number): Promise<void> {
    const nodes = Array.from({ length: 500 }, (_, number) => ({
        Node: { Verb: 'set', Node: { Node: nodeName(number), Address: `10.1.${number >> 8}.${number & 255}` } },
    }));
    await transact(agent, nodes);
    await transact(agent, servicesAndChecks(services, instances));
}

function* servicesAndChecks(services: number, instances: number): Iterable<Operation> {
    for (let service = 0; service < services; service += 1) {
        for (let instance = 0; instance < instances; instance += 1) {
            const Service = {
                ID: `service-${service}-${instance}`,
                Service: `service-${service}`,
                Tags: [`v${service % 9}`, service % 2 === 0 ? 'blue' : 'green'],
                Port: 8080,
            };
            yield { Service: { Verb: 'set', Node: nodeName(service * 7 + instance), Service } };
            yield checkOf(service, instance, service % 50 !== 0);
        }
    }
}

export async function fillFolder(agent: Agent, folder: string, keys: number): Promise<void> {
    const Value = Buffer.from('a value').toString('base64');
    await transact(
        agent,
        (function* () {
            for (let number = 0; number < keys; number += 1) {
                yield { KV: { Verb: 'set', Key: `${folder}/key-${String(number).padStart(6, '0')}`, Value } };
            }
        })(),
    );
}

/** Changes a check ten times per second. Returns a function that stops it. */
export function generateChanges(agent: Agent, services: number): () => Promise<void> {
    let isPassing = false;
    let count = 0;
    let last: Promise<unknown> = Promise.resolve();
    const timer = setInterval(() => {
        count += 1;
        isPassing = count % services === 0 ? !isPassing : isPassing;
        last = agent.put('/v1/txn', [setCheck(count % services, isPassing)]);
    }, 100);
    return async () => {
        clearInterval(timer);
        await last;
    };
}
