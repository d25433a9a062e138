import { expect, it } from 'vitest';
import type { HistoryRecord } from '../../api/history';
import { actionOf, authorOf, bylineOf, labelOf, subjectOf } from './describe';

const OWN = '34abd95d-0000-4000-8000-000000000001';
const OTHER = '77aa0c1e-0000-4000-8000-000000000002';
const ANONYMOUS = '00000000-0000-0000-0000-000000000002';

it.each([
    [{ AccessorID: OWN }, 'you'],
    [{ AccessorID: OWN, Cause: 'rollback' }, 'rollback · you'],
    [{ AccessorID: OWN, Description: 'alice', Node: 'n1' }, 'alice · on n1'],
    [{ AccessorID: OTHER }, 'token 77aa0c1e'],
    [{ AccessorID: OTHER, Address: '10.0.0.1' }, 'token 77aa0c1e · 10.0.0.1'],
    [{ AccessorID: ANONYMOUS }, 'anonymous'],
    [{ Cause: 'probe', AccessorID: 'other' }, 'probe · reported as token other'],
    [{ Cause: 'check-ttl', Description: 'deploy' }, 'check TTL expired · reported as deploy'],
    [{ Cause: 'ttl' }, 'TTL expired'],
])('names the author %j', (author, text) => {
    const Author = { Cause: 'request', AccessorID: '', Description: '', Address: '', ...author };
    expect(authorOf({ Author } as HistoryRecord, OWN)).toBe(text);
});

it('does not take a change without a token for your own', () => {
    const Author = { Cause: 'request', AccessorID: '', Description: '', Address: '' };
    expect(authorOf({ Author } as HistoryRecord, '')).toBe('');
});

const DRAIN = '_service_maintenance:web-1';
const DEFAULT_NOTES = 'Maintenance mode is enabled for this service, but no reason was provided.';

it.each([
    [DRAIN, 'web-1', 'create', 'bad disk', 'Maintenance | web-1 on c1 drained by alice: bad disk | on s1'],
    [DRAIN, 'web-1', 'create', DEFAULT_NOTES, 'Maintenance | web-1 on c1 drained by alice | on s1'],
    [
        DRAIN,
        'web-1',
        'create',
        '😀'.repeat(201),
        `Maintenance | web-1 on c1 drained by alice: ${'😀'.repeat(200)}… | on s1`,
    ],
    [DRAIN, 'web-1', 'update', 'bad disk', 'Maintenance | web-1 on c1 updated during maintenance by alice | on s1'],
    [DRAIN, 'web-1', 'delete', 'bad disk', 'Maintenance | web-1 on c1 taken out of maintenance by alice | on s1'],
    ['_node_maintenance', '', 'create', 'kernel', 'Maintenance | c1 drained by alice: kernel | on s1'],
    ['ready', 'web-1', 'create', '', 'Health | web instance web-1 check “ready” on c1 registered | alice · on s1'],
    ['ready', 'web', 'delete', '', 'Health | web check “ready” on c1 deregistered | alice · on s1'],
    ['disk', '', 'create', '', 'Health | c1 check “disk” registered | alice · on s1'],
] as const)('describes check %s of "%s" after a %s', (ID, ServiceID, Op, Notes, text) => {
    const version = { ServiceID, Notes, Status: 'critical' };
    const record: HistoryRecord = {
        Index: 1,
        Time: '',
        Kind: 'check',
        Name: ServiceID && 'web',
        Node: 'c1',
        ID,
        Op,
        Author: { Cause: 'request', AccessorID: OTHER, Description: 'alice', Address: '', Node: 's1' },
        Before: Op === 'create' ? null : version,
        After: Op === 'delete' ? null : version,
    };
    const action = `${subjectOf(record).name} ${actionOf(record, OWN)}`;
    expect([labelOf(record), action, bylineOf(record, OWN)].join(' | ')).toBe(text);
});
