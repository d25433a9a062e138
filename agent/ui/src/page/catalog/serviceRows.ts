import type { Check, Health, ServiceSummary } from '../../api/records';
import { pathOf } from '../../route/address';
import { causeAmong, mostUrgentCheck } from '../../text/checks';
import { type ChecksOf, type Failure, findFailures, indexChecks, serviceKey } from './failures';
import { type ServiceState, STATES, stateOf } from './serviceState';

export interface ServiceRow {
    readonly key: string;
    readonly name: string;
    /** The peer that the service is imported from, or empty. */
    readonly peer: string;
    readonly state: ServiceState;
    /** Returns the check that best explains the state. Only the rows on screen need it. */
    readonly findCause: () => Check | undefined;
    /** Whether lists and counts include it. A proxy is included only if its failure counts for no other service. */
    readonly isListed: boolean;
    readonly kind: string;
    readonly health: Health;
    /** Excludes `inOtherRole`. */
    readonly instances: number;
    /** The databases that are in their other role. If the service is down, they count as failures instead. */
    readonly inOtherRole: number;
    readonly passing: number;
    readonly tags: readonly string[];
    readonly nodes: readonly string[];
    readonly failures: readonly Failure[];
    readonly sources: readonly string[];
    readonly isInMesh: boolean;
}

const PROXY = 'connect-proxy';

/** A row and the inputs, other than the summary of all its instances, that it was built from. */
interface BuiltRow {
    readonly row: ServiceRow;
    readonly failures: readonly Failure[];
    readonly checks: readonly Check[];
}

/** The failures are reloaded every second, but few of them change. Lists do not render an unchanged row again. */
const builtRows = new WeakMap<ServiceSummary, BuiltRow>();

/**
 * Joins the summary of all services with the more recent summary of instances that are not passing. Only the latter
 * counts those instances, and it reflects health changes first. Returns the same row object for the same inputs.
 */
export function serviceRows(
    all: readonly ServiceSummary[],
    failing: readonly ServiceSummary[],
    checks: readonly Check[] = [],
): readonly ServiceRow[] {
    const checksOf = indexChecks(checks);
    const services = new Map(all.map((service) => [serviceKey(service.Name, service.PeerName), service]));
    const failed = findFailures(services, failing);
    for (const service of failing) {
        const key = serviceKey(service.Name, service.PeerName);
        services.set(key, services.get(key) ?? service);
    }
    return Array.from(services, ([key, service]) => {
        const failures = failed.get(key) ?? [];
        const built = builtRows.get(service);
        if (built && areSame(failures, built.failures) && (failures.length === 0 || built.checks === checks)) {
            return built.row;
        }
        const row = rowOf(service, failures, checksOf);
        builtRows.set(service, { row, failures, checks });
        return row;
    });
}

function areSame(a: readonly Failure[], b: readonly Failure[]): boolean {
    return a.length === b.length && (a.length === 0 || JSON.stringify(a) === JSON.stringify(b));
}

function rowOf(service: ServiceSummary, notPassing: readonly Failure[], checksOf: ChecksOf): ServiceRow {
    const passing = Math.max(0, service.InstanceCount - notPassing.length);
    const state = stateOf([...notPassing.map(({ health }) => health), ...(passing > 0 ? (['passing'] as const) : [])]);
    const failures = notPassing.filter(({ health }) => state === 'down' || health !== 'other-role');
    const healths = failures.map((failure) => failure.health);
    return {
        key: serviceKey(service.Name, service.PeerName),
        name: service.Name,
        peer: service.PeerName ?? '',
        kind: service.Kind ?? '',
        health: healths.every((health) => health === 'warning') ? (healths[0] ?? 'passing') : 'critical',
        state,
        findCause: () =>
            mostUrgentCheck(
                failures.flatMap((failure) => causeAmong(checksOf(service, failure)) ?? []),
                [],
            ),
        isListed: service.Kind !== PROXY || failures.some((failure) => !failure.isAttributed),
        instances: passing + failures.length,
        inOtherRole: notPassing.length - failures.length,
        passing,
        tags: service.Tags ?? [],
        nodes: service.Nodes ?? [],
        failures,
        sources: (service.ExternalSources ?? []).filter((source) => source !== ''),
        isInMesh: Boolean(service.ConnectedWithProxy || service.ConnectedWithGateway || service.ConnectNative),
    };
}

/** Returns the path of a service's page. */
export function servicePath({ name, peer }: Pick<ServiceRow, 'name' | 'peer'>): string {
    return peer === '' ? pathOf('services', name, 'instances') : pathOf('peers', peer, 'imported-services', name);
}

/** Whether a row matches a value of the `kind` parameter. */
export function isOfKind(row: ServiceRow, kind: string): boolean {
    switch (kind) {
        case '':
            return row.isListed;
        case 'service':
            return row.kind === '';
        case 'in-mesh':
            return row.isInMesh && row.kind !== PROXY;
        case 'not-in-mesh':
            return !row.isInMesh && row.kind !== PROXY;
        default:
            return row.kind === kind;
    }
}

/** Whether a row comes from the given source. `consul` matches services with no external source. */
export function isFrom(row: ServiceRow, source: string): boolean {
    return source === '' || (source === 'consul' && row.sources.length === 0) || row.sources.includes(source);
}

const byName = (a: ServiceRow, b: ServiceRow) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
const failingShare = (row: ServiceRow) => (row.instances === 0 ? 0 : 1 - row.passing / row.instances);

/** Comparators by their name in the `sort` parameter. */
export const SERVICE_ORDERS: Readonly<Record<string, (a: ServiceRow, b: ServiceRow) => number>> = {
    Name: byName,
    Status: (a, b) =>
        STATES.indexOf(a.state) - STATES.indexOf(b.state) || failingShare(b) - failingShare(a) || byName(a, b),
    Instances: (a, b) => a.instances - b.instances || byName(a, b),
};

/** Display names of service kinds and external sources. */
const NAMES: Readonly<Record<string, string>> = {
    'api-gateway': 'API gateway',
    'connect-proxy': 'Sidecar proxy',
    'ingress-gateway': 'Ingress gateway',
    'mesh-gateway': 'Mesh gateway',
    'terminating-gateway': 'Terminating gateway',
    aws: 'AWS',
    'consul-api-gateway': 'Consul API gateway',
    kubernetes: 'Kubernetes',
    lambda: 'AWS Lambda',
    nomad: 'Nomad',
    terraform: 'Terraform',
    vault: 'Vault',
};

export function nameOf(kindOrSource: string): string {
    return NAMES[kindOrSource] ?? kindOrSource;
}
