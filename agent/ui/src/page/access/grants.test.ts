import { expect, it } from 'vitest';
import type { Token } from '../../api/acl';
import { grantsOf, grantText, holderOf } from './grants';

const TOKEN: Pick<Token, 'Policies' | 'Roles' | 'ServiceIdentities' | 'NodeIdentities' | 'TemplatedPolicies'> = {
    Policies: [{ ID: '1', Name: 'web-keys' }],
    Roles: [{ ID: '2', Name: 'ops' }],
    ServiceIdentities: [{ ServiceName: 'web', Datacenters: ['dc1', 'dc2'] }, { ServiceName: 'api' }],
    NodeIdentities: [{ NodeName: 's1', Datacenter: 'dc1' }],
    TemplatedPolicies: [
        { TemplateName: 'builtin/service', TemplateVariables: { name: 'web' }, Datacenters: ['dc1'] },
        { TemplateName: 'builtin/dns' },
    ],
};

it('round-trips all grants of a token', () => {
    expect(holderOf(grantsOf(TOKEN))).toEqual(TOKEN);
});

it('accepts missing lists', () => {
    expect(grantsOf({ Policies: null })).toEqual([]);
});

it('labels each grant', () => {
    expect(grantsOf(TOKEN).map(grantText)).toEqual([
        'web-keys',
        'ops',
        'service web',
        'service api',
        'node s1',
        'builtin/service web',
        'builtin/dns',
    ]);
});

it('links a new policy by name', () => {
    expect(holderOf([{ kind: 'policy', name: 'new', datacenters: [] }]).Policies).toEqual([{ Name: 'new' }]);
});
