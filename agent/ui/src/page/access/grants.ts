import type { AclLink, Grants, NodeIdentity, ServiceIdentity, TemplatedPolicy, Token } from '../../api/acl';

/** Represents the permission sources of a token or role as a single list. Pure. */

export type GrantKind = 'policy' | 'role' | 'service' | 'node' | 'template';

export const KINDS: Readonly<Record<GrantKind, string>> = {
    policy: 'Policy',
    role: 'Role',
    service: 'Service identity',
    node: 'Node identity',
    template: 'Template',
};

export interface Grant {
    readonly kind: GrantKind;
    /** The name of the policy, role, service, node or template. */
    readonly name: string;
    /** The policy or role ID. Absent for a new link. */
    readonly id?: string;
    /** The value of the template's name variable. */
    readonly about?: string;
    /** The datacenters in which it applies. Empty means all. */
    readonly datacenters: readonly string[];
}

/** A token or role. Only tokens have roles. */
export type Holder = Grants & Pick<Token, 'Roles'>;

export function grantsOf(holder: Holder): readonly Grant[] {
    return [
        ...(holder.Policies ?? []).map((link) => linked('policy', link)),
        ...(holder.Roles ?? []).map((link) => linked('role', link)),
        ...(holder.ServiceIdentities ?? []).map(({ ServiceName, Datacenters }) => ({
            kind: 'service' as const,
            name: ServiceName,
            datacenters: Datacenters ?? [],
        })),
        ...(holder.NodeIdentities ?? []).map(({ NodeName, Datacenter }) => ({
            kind: 'node' as const,
            name: NodeName,
            datacenters: [Datacenter],
        })),
        ...(holder.TemplatedPolicies ?? []).map(({ TemplateName, TemplateVariables, Datacenters }) => ({
            kind: 'template' as const,
            name: TemplateName,
            ...(TemplateVariables?.name && { about: TemplateVariables.name }),
            datacenters: Datacenters ?? [],
        })),
    ];
}

function linked(kind: 'policy' | 'role', { ID, Name }: AclLink): Grant {
    return { kind, name: Name, id: ID, datacenters: [] };
}

/** The inverse of `grantsOf`, in the format that the API accepts. */
export function holderOf(grants: readonly Grant[]): Holder {
    const of = (kind: GrantKind) => grants.filter((grant) => grant.kind === kind);
    return {
        Policies: of('policy').map(linkOf),
        Roles: of('role').map(linkOf),
        ServiceIdentities: of('service').map(
            ({ name, datacenters }): ServiceIdentity => ({
                ServiceName: name,
                ...(datacenters.length > 0 && { Datacenters: datacenters }),
            }),
        ),
        NodeIdentities: of('node').map(
            ({ name, datacenters }): NodeIdentity => ({ NodeName: name, Datacenter: datacenters[0] ?? '' }),
        ),
        TemplatedPolicies: of('template').map(
            ({ name, about, datacenters }): TemplatedPolicy => ({
                TemplateName: name,
                ...(about && { TemplateVariables: { name: about } }),
                ...(datacenters.length > 0 && { Datacenters: datacenters }),
            }),
        ),
    };
}

/** Links by ID when possible, so that the link survives a concurrent rename. */
function linkOf({ id, name }: Grant): AclLink {
    return id === undefined ? ({ Name: name } as AclLink) : { ID: id, Name: name };
}

/** A short label for a grant. */
export function grantText({ kind, name, about }: Grant): string {
    return kind === 'service' || kind === 'node' ? `${kind} ${name}` : about ? `${name} ${about}` : name;
}

export function isSameGrant(a: Grant, b: Grant): boolean {
    return (
        a.kind === b.kind && a.name === b.name && a.about === b.about && a.datacenters.join() === b.datacenters.join()
    );
}
