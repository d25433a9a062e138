import { expect, it } from 'vitest';
import { versionText } from './versionText';

it.each([
    { Meta: { db_password: 'hunter2' } },
    { Meta: { 'api-key/primary': 'hunter2' } },
    { Meta: { database: 'postgres://app:hunter2@db/shop' } },
    { Credentials: { first: ['hunter2'] } },
    { Definition: { Header: { Authorization: ['Bearer hunter2'] } } },
    { Output: 'login failed\ntoken: hunter2' },
])('masks the secret in %j and keeps the other fields', (fields) => {
    const version = { ...fields, Address: '10.0.0.1' };
    expect(versionText(version, false)).toContain('hunter2');
    expect(versionText(version, true)).not.toContain('hunter2');
    expect(versionText(version, true)).toContain('10.0.0.1');
});

it('omits the fields that every write changes', () => {
    expect(versionText({ Port: 1, ModifyIndex: 9 }, false)).toBe('{\n  "Port": 1\n}');
});
