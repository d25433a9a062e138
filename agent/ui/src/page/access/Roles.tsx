import type { JSX } from 'preact';
import type { Role } from '../../api/acl';
import type { Column } from '../../part/List';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { AccessList } from './AccessList';
import { GrantTags } from './GrantTags';
import { grantsOf, grantText } from './grants';

const COLUMNS: readonly Column<Role>[] = [
    { name: 'Role', width: 'minmax(0, 2fr)', sort: 'Name', cell: (role) => <span class="text">{role.Name}</span> },
    {
        name: 'Permissions',
        width: 'minmax(0, 3fr)',
        onPhone: true,
        cell: (role) => <GrantTags grants={grantsOf(role)} />,
    },
    {
        name: 'Description',
        width: 'minmax(0, 3fr)',
        cell: (role) => <Visible text={role.Description} />,
    },
];

const ORDERS = { Name: (a: Role, b: Role) => (a.Name < b.Name ? -1 : a.Name > b.Name ? 1 : 0) };
const keyOf = (role: Role) => role.ID;
const to = (role: Role) => pathOf('acls', 'roles', role.ID);
const propertiesOf = (role: Role) => ({
    name: [role.Name],
    description: [role.Description],
    policy: (role.Policies ?? []).map((policy) => policy.Name),
    rights: grantsOf(role).map(grantText),
});

export function Roles(): JSX.Element {
    return (
        <AccessList
            tab="roles"
            path="/v1/acl/roles"
            create="New role"
            hint="by name, policy:web-keys"
            columns={COLUMNS}
            orders={ORDERS}
            keyOf={keyOf}
            to={to}
            propertiesOf={propertiesOf}
        >
            A role groups policies and identities so that many tokens can share them.
        </AccessList>
    );
}
