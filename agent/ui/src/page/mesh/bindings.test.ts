import { expect, test } from 'vitest';
import type { Condition, Route } from '../../api/gateways';
import { bindingOf, listenerProblems, terminatesTls } from './bindings';

function condition(Type: string, Status: string, Name: string, SectionName = ''): Condition {
    return { Type, Status, Message: `${Type} ${Status}`, Resource: { Name, SectionName } };
}

function entry(...Conditions: Condition[]): Route {
    return { Kind: 'http-route', Name: 'shop', Parents: null, Status: { Conditions } };
}

test('a route has a separate status on each gateway', () => {
    const route = entry(
        condition('Bound', 'True', 'a'),
        condition('Bound', 'False', 'b'),
        condition('Bound', 'True', 'c', 'http'),
        condition('Bound', 'False', 'c', 'tcp'),
    );
    const states = ['a', 'b', 'c', 'd'].map((gateway) => bindingOf(route, gateway).state);
    expect(states).toEqual(['bound', 'unbound', 'partial', 'pending']);
});

test('a conflict is a problem only when it is true', () => {
    const gateway = entry(condition('Conflicted', 'True', 'a', 'one'), condition('Conflicted', 'False', 'a', 'two'));
    expect(listenerProblems(gateway, 'one')).toEqual(['Conflicted True']);
    expect(listenerProblems(gateway, 'two')).toEqual([]);
});

test('a listener terminates TLS by its own settings or those of its gateway', () => {
    const SDS = { CertResource: 'shop' };
    expect(terminatesTls({}, undefined)).toBe(false);
    expect(terminatesTls({ TLS: { Enabled: false, SDS: {} } }, { Certificates: [] })).toBe(false);
    expect(terminatesTls({}, { Certificates: [{ Name: 'shop' }] })).toBe(true);
    expect(terminatesTls({}, { SDS })).toBe(true);
    expect(terminatesTls({ TLS: { SDS } }, { Certificates: null })).toBe(true);
    expect(terminatesTls({ TLS: { Enabled: true } }, undefined)).toBe(true);
});
