import type { JSX } from 'preact';
import type { PolicyStub } from '../../api/acl';
import type { Column } from '../../part/List';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { AccessList } from './AccessList';

const COLUMNS: readonly Column<PolicyStub>[] = [
    {
        name: 'Policy',
        width: 'minmax(0, 2fr)',
        sort: 'Name',
        cell: (policy) => <span class="text">{policy.Name}</span>,
    },
    {
        name: 'Description',
        width: 'minmax(0, 4fr)',
        onPhone: true,
        cell: (policy) => <Visible text={policy.Description} />,
    },
    { name: 'Datacenters', width: 'minmax(0, 1fr)', cell: (policy) => policy.Datacenters?.join(', ') || 'All' },
];

const ORDERS = { Name: (a: PolicyStub, b: PolicyStub) => (a.Name < b.Name ? -1 : a.Name > b.Name ? 1 : 0) };
const keyOf = (policy: PolicyStub) => policy.ID;
const to = (policy: PolicyStub) => pathOf('acls', 'policies', policy.ID);
const propertiesOf = (policy: PolicyStub) => ({
    name: [policy.Name],
    description: [policy.Description],
    datacenter: policy.Datacenters ?? [],
    id: [policy.ID],
});

export function Policies(): JSX.Element {
    return (
        <AccessList
            tab="policies"
            path="/v1/acl/policies"
            create="New policy"
            hint="by name or description"
            columns={COLUMNS}
            orders={ORDERS}
            keyOf={keyOf}
            to={to}
            propertiesOf={propertiesOf}
        >
            A policy is a set of rules that you attach to tokens and roles.
        </AccessList>
    );
}
