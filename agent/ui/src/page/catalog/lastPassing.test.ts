import { expect, test } from 'vitest';
import type { InstanceSummary, ServiceSummary } from '../../api/records';
import { leftWithoutPassing } from './lastPassing';

const instance = (Node: string, Status: string): InstanceSummary => ({
    Node,
    ID: 'web',
    ...(Status !== 'passing' && { Failing: [{ CheckID: 'check', Status }] }),
});

const service = (Name: string, ...Instances: InstanceSummary[]): ServiceSummary => ({
    Name,
    Datacenter: 'dc1',
    Tags: null,
    Nodes: null,
    ExternalSources: null,
    InstanceCount: Instances.length,
    Instances,
});

const TARGET = { service: 'web', node: 'a', id: 'web' };

test.each([
    ['passing', 'passing', []],
    ['passing', 'warning', ['web']],
    ['passing', 'critical', ['web']],
    ['passing', 'maintenance', ['web']],
    ['warning', 'critical', ['web']],
    ['warning', 'passing', []],
    ['critical', 'critical', []],
    ['maintenance', 'critical', []],
])('draining a %s instance beside a %s one warns about %j', (own, other, expected) => {
    expect(leftWithoutPassing([TARGET], [service('web', instance('a', own), instance('b', other))])).toEqual(expected);
});

test('the instances of a node do not cover for each other', () => {
    const web = service('web', instance('a', 'passing'), { Node: 'a', ID: 'second' });
    expect(leftWithoutPassing([TARGET], [web])).toEqual([]);
    expect(leftWithoutPassing([TARGET, { ...TARGET, id: 'second' }], [web])).toEqual(['web']);
});

test('neither an imported instance nor one with a failed sidecar counts as passing', () => {
    const services = [
        service('web', instance('a', 'passing'), instance('b', 'passing')),
        service('proxy', { ...instance('b', 'critical'), ID: 'proxy', Destination: 'web' }),
        { ...service('web', instance('c', 'passing')), PeerName: 'east' },
    ];
    expect(leftWithoutPassing([TARGET], services)).toEqual(['web']);
});
