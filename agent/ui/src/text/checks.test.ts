import { expect, it } from 'vitest';
import type { Check } from '../api/records';
import { causeOf, mostUrgentCheck, summaryOf, worstFirst } from './checks';

const check = (CheckID: string, Status: string, Output = '', Notes = '') =>
    ({ CheckID, Status, Output, Notes, Name: CheckID }) as Check;

it('puts the most urgent check first', () => {
    const checks = [check('b', 'passing'), check('a', 'passing'), check('c', 'critical'), check('d', 'warning')];
    expect(worstFirst(checks).map((each) => each.CheckID)).toEqual(['c', 'd', 'a', 'b']);
    expect(worstFirst(null)).toEqual([]);
});

it.each([
    [check('alive', 'critical', '\n  refused\nmore'), 'alive: refused'],
    [check('alive', 'critical'), 'alive: no output yet'],
    [check("Service 'web' check", 'warning', 'slow'), 'slow'],
    [check('serfHealth', 'critical', 'Agent not live or unreachable'), 'Agent is unreachable'],
    [check('_node_maintenance', 'critical', '', 'disk swap'), 'In maintenance mode: disk swap'],
    [
        check(
            '_service_maintenance:web',
            'critical',
            '',
            'Maintenance mode is enabled for this service, but no reason …',
        ),
        'In maintenance mode',
    ],
])('%#: %j', (each, expected) => {
    expect(summaryOf(each)).toBe(expected);
});

it('picks the check that explains the others', () => {
    const own = [check('alive', 'critical')];
    expect(mostUrgentCheck(own, [check('disk', 'critical')])?.CheckID).toBe('alive');
    expect(mostUrgentCheck([check('alive', 'warning')], [check('disk', 'critical')])?.CheckID).toBe('disk');
    expect(mostUrgentCheck(own, [check('serfHealth', 'critical')])?.CheckID).toBe('serfHealth');
    expect(mostUrgentCheck([check('alive', 'passing')], [check('serfHealth', 'passing')])).toBeUndefined();
});

it('names the node and falls back to the suggested fix', () => {
    expect(causeOf({ ...check('disk', 'critical', 'full'), Node: 'web1', ServiceID: '' })).toBe('web1: disk: full');
    expect(causeOf({ ...check('alive', 'critical'), ServiceID: 'web' }, 'Run `x`.')).toBe('Run x.');
    expect(causeOf({ ...check('alive', 'critical', 'refused'), ServiceID: 'web' }, 'Run `x`.')).toBe('alive: refused');
});

it('puts the error before a long check name', () => {
    const Name = 'Payments gateway readiness';
    expect(summaryOf({ CheckID: 'c', Name, Notes: '', Output: 'refused', Status: 'critical' })).toBe(
        `refused (${Name})`,
    );
});
