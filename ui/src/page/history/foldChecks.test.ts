import { expect, it } from 'vitest';
import type { HistoryRecord } from '../../api/history';
import { foldChecks } from './foldChecks';

const record = (second: number, Kind: string, ID: string, Op: string, Status = '', ServiceID = 'web-1') =>
    ({
        Index: second,
        Time: new Date(second * 1000).toISOString(),
        Kind,
        Name: 'web',
        Node: 'n',
        ID,
        Op,
        Before: null,
        After: { Status, ServiceID },
    }) as unknown as HistoryRecord;

it('folds checks into their registration, and equal transitions into one row', () => {
    const rows = foldChecks([
        record(100, 'check', 'later', 'update', 'critical'),
        record(4, 'check', 'a', 'update', 'critical'),
        record(3, 'check', 'b', 'update', 'critical'),
        record(2, 'check', 'c', 'update', 'warning'),
        record(1, 'check', 'own', 'create'),
        record(1, 'check', 'other', 'create', '', 'web-2'),
        record(1, 'service', 'web-1', 'create'),
    ]);
    expect(rows.map((row) => [row.record, ...row.folded].map(({ ID }) => ID).join())).toEqual([
        'later',
        'a,b',
        'c',
        'other',
        'web-1,own',
    ]);
});
