import { expect, it } from 'vitest';
import type { Check, ServiceSummary } from '../../api/records';
import { isFrom, isOfKind, servicePath, serviceRows } from './serviceRows';

const service = (Name: string, InstanceCount: number, more: Partial<ServiceSummary> = {}) =>
    ({ Name, InstanceCount, ...more }) as ServiceSummary;

const failingOn = (Status: string, ...nodes: string[]) => ({
    Instances: nodes.map((Node) => ({ Node, ID: 'id', Failing: [{ CheckID: 'check', Status }] })),
});

it('keeps an imported service apart from a local one of the same name', () => {
    const all = [service('db', 1), service('db', 1, { PeerName: 'east', ...failingOn('critical', 'a') })];
    expect(serviceRows(all, all).map((row) => [servicePath(row), row.state])).toEqual([
        ['services/db/instances', 'passing'],
        ['peers/east/imported-services/db', 'down'],
    ]);
});

it.each([
    ['its sidecar', 'a', 'db-1', ['db degraded 1']],
    ['a proxy for all its instances on a node', 'a', undefined, ['db down 0']],
    ['the sidecar of a removed instance', 'a', 'db-3', ['db passing 2', 'proxy down 0']],
    ['a proxy on another node', 'b', 'db-1', ['db passing 2', 'proxy down 0']],
])('counts a failure once if it is in %s', (_, Node, DestinationID, expected) => {
    const Failing = [{ CheckID: 'listening', Status: 'critical' }];
    const proxy = service('proxy', 1, {
        Kind: 'connect-proxy',
        Instances: [{ Node, ID: 'proxy', Failing, Destination: 'db', DestinationID }],
    });
    // db-2 has recovered since the older summary.
    const db = service('db', 2, {
        Instances: [
            { Node: 'a', ID: 'db-1' },
            { Node: 'a', ID: 'db-2', Failing },
        ],
    });
    const listed = serviceRows([db, proxy], [service('db', 0), proxy]).filter((row) => row.isListed);
    expect(listed.map((row) => `${row.name} ${row.state} ${row.passing}`)).toEqual(expected);
});

it('counts passing instances', () => {
    const all = [service('web', 5), service('db', 2), service('old', 1)];
    const failing = [
        service('web', 2, failingOn('critical', 'a', 'b')),
        service('db', 3, failingOn('warning', 'a', 'b', 'c')),
        service('new', 1, failingOn('critical', 'a')),
    ];
    expect(serviceRows(all, failing).map((row) => [row.name, row.health, row.passing, row.instances])).toEqual([
        ['web', 'critical', 3, 5],
        // The newer summary includes an instance that the older one lacks.
        ['db', 'warning', 0, 3],
        ['old', 'passing', 1, 1],
        ['new', 'critical', 0, 1],
    ]);
});

it('builds a row again only if its inputs changed', () => {
    const all = [service('web', 5), service('db', 2)];
    const checks: Check[] = [];
    const rowsFor = (failure: Partial<ServiceSummary>, current = checks) =>
        serviceRows(all, [service('web', 2, { ...failingOn('critical', 'a'), ...failure })], current);
    const changes = [failingOn('warning', 'a'), failingOn('critical', 'b'), failingOn('critical', 'a', 'b')];
    for (const change of [
        ...changes.map((each) => () => rowsFor(each)),
        () => rowsFor({}, []),
        () => serviceRows(all, []),
    ]) {
        const [web, db] = rowsFor({});
        expect(web?.state).toBe('degraded');
        expect(rowsFor({})[0]).toBe(web);
        const changed = change();
        expect(changed[0]).not.toBe(web);
        expect(changed[1]).toBe(db);
    }
});

it('filters by the kind and source parameters', () => {
    const all = [
        service('web', 1, { ConnectedWithProxy: true }),
        service('job', 1, { ExternalSources: ['nomad'] }),
        service('web-proxy', 1, { Kind: 'connect-proxy' }),
        service('gate', 1, { Kind: 'mesh-gateway' }),
    ];
    const rows = serviceRows(all, []);
    const ofKind = (kind: string) => rows.filter((row) => isOfKind(row, kind)).map((row) => row.name);
    const from = (source: string) => rows.filter((row) => isFrom(row, source)).map((row) => row.name);
    expect(ofKind('')).toEqual(['web', 'job', 'gate']);
    expect(ofKind('service')).toEqual(['web', 'job']);
    expect(ofKind('in-mesh')).toEqual(['web']);
    expect(ofKind('not-in-mesh')).toEqual(['job', 'gate']);
    expect(ofKind('connect-proxy')).toEqual(['web-proxy']);
    expect(from('nomad')).toEqual(['job']);
    expect(from('consul')).toEqual(['web', 'web-proxy', 'gate']);
});
