import { expect, it } from 'vitest';
import { ApiError } from '../../api/client';
import { limitsOf, overallVerdict, type VerdictReport, verdictOf } from './verdict';

const report = (Status: VerdictReport['Status'], ...Summary: string[]): VerdictReport => ({
    Status,
    Summary,
    FilteredByACLs: false,
    MissingServers: [],
    Faults: [],
    OtherFindings: [],
    Errors: [],
});

const healthy = report('passing', 'All checks are passing');

it('gives an all-clear only while the page has seen no failure', () => {
    expect(verdictOf(healthy, undefined).state).toBe('passing');
    expect(verdictOf(healthy, new ApiError(500, 'No cluster leader')).state).toBe('unknown');
    expect(verdictOf(healthy, new ApiError(403, 'ACL not found')).state).toBe('unknown');
    expect(verdictOf(healthy, undefined, true).state).toBe('unknown');
    expect(verdictOf(undefined, undefined).state).toBe('unknown');
});

it('keeps the last known state during an outage', () => {
    expect(verdictOf(report('unknown', 'There is no leader', 'Last known state'), undefined, true)).toEqual({
        state: 'unknown',
        title: 'There is no leader',
        details: ['Last known state'],
        hasFailed: true,
    });
});

it('leads with the worst datacenter', () => {
    const passing = verdictOf(healthy, undefined);
    const title = (...other: Parameters<typeof verdictOf>) =>
        overallVerdict('dc1', passing, new Map([['dc2', verdictOf(...other)]])).title;
    expect(title(healthy, undefined)).toBe('All checks are passing in 2 datacenters');
    expect(title(report('passing', '1 node is in maintenance'), undefined)).toBe('dc2: 1 node is in maintenance');
    expect(title(report('critical', '1 service is down'), undefined)).toBe('dc2: 1 service is down');
    expect(title(undefined, new ApiError(500, 'No path to datacenter'))).toBe('dc2: Health is unknown');
    expect(overallVerdict('dc1', passing, undefined).state).toBe('unknown');
});

it('asks only for the rules that the token lacks', () => {
    const all = { readsServices: true, readsNodes: true, readsOperator: true, readsPeerings: true, seesAnyNode: true };
    expect(limitsOf(all, false, true)).toBeUndefined();
    expect(limitsOf(all, true, false)).toEqual({
        text: 'You are not logged in, so failures may be hidden.',
        rules: [],
    });
    expect(limitsOf({ ...all, readsNodes: false }, true, true)?.rules).toEqual(['node_prefix ""']);
    expect(limitsOf({ ...all, readsOperator: false }, false, true)?.rules).toEqual(['operator']);
});
