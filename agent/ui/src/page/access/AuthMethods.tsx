import type { JSX } from 'preact';
import type { AuthMethodStub } from '../../api/acl';
import type { Column } from '../../part/List';
import { pathOf } from '../../route/address';
import { AccessList } from './AccessList';

const COLUMNS: readonly Column<AuthMethodStub>[] = [
    {
        name: 'Auth method',
        width: 'minmax(0, 2fr)',
        sort: 'Name',
        cell: (method) => <span class="text">{method.Name}</span>,
    },
    { name: 'Type', width: '110px', onPhone: true, sort: 'Type', cell: (method) => method.Type },
    {
        name: 'Description',
        width: 'minmax(0, 4fr)',
        cell: (method) => (
            <span class="text soft">{[method.DisplayName, method.Description].filter(Boolean).join(' · ')}</span>
        ),
    },
    { name: 'Token TTL', width: '150px', cell: tokenTtlOf },
];

/** The token TTL of an auth method. Servers append zero units and use `0s` for no TTL. */
export function tokenTtlOf({ MaxTokenTTL = '' }: AuthMethodStub): string {
    return MaxTokenTTL === '' || MaxTokenTTL === '0s'
        ? 'None'
        : MaxTokenTTL.replace(/(?<=\D)0s$/, '').replace(/(?<=\D)0m$/, '');
}

const compare = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);
const ORDERS = {
    Name: (a: AuthMethodStub, b: AuthMethodStub) => compare(a.Name, b.Name),
    Type: (a: AuthMethodStub, b: AuthMethodStub) => compare(a.Type, b.Type) || compare(a.Name, b.Name),
};
const keyOf = (method: AuthMethodStub) => method.Name;
const to = (method: AuthMethodStub) => pathOf('acls', 'auth-methods', method.Name);
const propertiesOf = (method: AuthMethodStub) => ({
    name: [method.Name, method.DisplayName ?? ''],
    type: [method.Type],
    description: [method.Description ?? ''],
});

export function AuthMethods(): JSX.Element {
    return (
        <AccessList
            tab="auth-methods"
            path="/v1/acl/auth-methods"
            hint="by name, type:jwt"
            columns={COLUMNS}
            orders={ORDERS}
            keyOf={keyOf}
            to={to}
            propertiesOf={propertiesOf}
        >
            <p>
                An auth method lets users and applications exchange a JWT or a Kubernetes or AWS identity for an
                expiring token. Create one with <code>praetor acl auth-method create</code>.
            </p>
        </AccessList>
    );
}
