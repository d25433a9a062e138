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
        Author: { Cause: 'probe', AccessorID: `token of ${ID}`, Description: '', Address: '' },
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

const by = (AccessorID: string, Address: string, each: HistoryRecord): HistoryRecord => ({
    ...each,
    Author: { Cause: 'request', AccessorID, Description: '', Address },
});

it.each([
    ['one token', 'a', 'a', '10.0.0.2', 1],
    ['two tokens', 'a', 'b', '10.0.0.1', 2],
    ['two clients without tokens', '', '', '10.0.0.2', 2],
])('shows every author of equal transitions by %s', (_name, first, second, address, rows) => {
    const records = [
        by(first, '10.0.0.1', record(2, 'check', 'a', 'update', 'critical')),
        by(second, address, record(1, 'check', 'b', 'update', 'critical', 'web-2')),
    ];
    expect(foldChecks(records)).toHaveLength(rows);
});

it('gives each drain its own row, even among equal checks by its author', () => {
    const records = ['_service_maintenance:web-1', '_service_maintenance:web-2', 'ready', '_node_maintenance'].map(
        (id) => by('alice', '', record(1, 'check', id, 'create', 'critical')),
    );
    expect(foldChecks(records).map((row) => row.record)).toEqual(records);
});
