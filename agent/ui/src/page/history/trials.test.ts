import { expect, it } from 'vitest';
import type { Cause } from '../../api/explain';
import { type HistoryRecord, isOfSync } from '../../api/history';
import { actionOf } from './describe';
import { digestOf } from './digest';
import { parseFilter } from './timelineQuery';
import { trialBehind } from './trials';

const timeAt = (seconds: number) => new Date(seconds * 1000).toISOString();

const trial = (seconds: number, Outcome: string): HistoryRecord => ({
    Index: seconds,
    Time: timeAt(seconds + 0.5),
    Kind: 'trial',
    Name: 'shop/',
    Node: '',
    ID: 'id',
    Op: Outcome ? 'update' : 'create',
    Author: { Cause: 'sync', AccessorID: '', Description: '', Address: '' },
    Before: null,
    After: { Outcome, Keys: ['shop/db'], Canaries: [{ Node: 'app', ServiceID: 'e1', ServiceName: 'payments' }] },
});

const START = trial(100, '');
const END = trial(200, 'stored');

it('describes a trial apart from the sync that stores it', () => {
    expect([START, END].map((record) => actionOf(record, undefined))).toEqual([
        'trial started with e1 on app',
        'trial stored',
    ]);
    expect(isOfSync(END)).toBe(false);
});

it('suspects a trial only if its canary began to fail at that time', () => {
    const failure = (seconds: number, ServiceID = 'e1', CheckID = 'ready') => [
        { Node: 'app', ServiceID, CheckID, Since: timeAt(seconds) } as Cause,
    ];
    expect([99, 100, 500, 501].map((at) => trialBehind(failure(at), [END, START]).length)).toEqual([0, 2, 2, 0]);
    expect(trialBehind(failure(150, 'e2'), [END, START])).toEqual([]);
    expect(trialBehind(failure(150, 'e1', '_service_maintenance:e1'), [END, START])).toEqual([]);
    expect(trialBehind(failure(900), [START])).toEqual([START]);
    expect(trialBehind(failure(900), [{ ...END, Kind: 'restore', ID: '7' }, START])).toEqual([]);
});

it('finds a word inside key names and among the canaries', () => {
    const key: HistoryRecord = { ...END, Kind: 'key', Name: 'config/payments-gateway/application.yml' };
    const { prefix, rest } = parseFilter('payments');
    expect(prefix).toBeUndefined();
    expect(digestOf(rest, false, 0).reduce([key, { ...key, Name: 'other' }, START])).toEqual([key, START]);
});
