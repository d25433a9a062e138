import { useEffect, useState } from 'preact/hooks';
import type { AclLink } from '../../api/acl';
import { read, withQuery } from '../../api/client';
import { useDatacenter } from '../../route/router';
import type { GrantKind } from './grants';

/** An object that a grant can refer to. */
export interface Suggestion {
    readonly name: string;
    readonly id?: string;
    /** Whether a template requires a name variable. */
    readonly needsName?: boolean;
}

type Reader = (value: never) => readonly Suggestion[];

const links: Reader = (value: readonly AclLink[] | null) =>
    (value ?? []).map(({ ID, Name }) => ({ id: ID, name: Name }));

const SOURCES: Readonly<Record<GrantKind, readonly [string, Reader]>> = {
    policy: ['/v1/acl/policies', links],
    role: ['/v1/acl/roles', links],
    service: ['/v1/catalog/services', (value: object) => Object.keys(value).map((name) => ({ name }))],
    node: ['/v1/catalog/nodes', (value: readonly { Node: string }[]) => value.map(({ Node }) => ({ name: Node }))],
    template: [
        '/v1/acl/templated-policies',
        (value: Readonly<Record<string, { Schema: string }>>) =>
            Object.entries(value).map(([name, { Schema }]) => ({ name, needsName: Schema !== '' })),
    ],
};

/** Loads name suggestions once per kind. Returns none on error, because the user can still type a name. */
export function useNames(kind: GrantKind): readonly Suggestion[] {
    const datacenter = useDatacenter();
    const [names, setNames] = useState<{ kind: GrantKind; known: readonly Suggestion[] }>();
    useEffect(() => {
        const [path, reader] = SOURCES[kind];
        let isWanted = true;
        read<never>(withQuery(path, { dc: datacenter }))
            .then(({ value }) => reader(value))
            .catch(() => [])
            .then((known) => isWanted && setNames({ kind, known }));
        return () => {
            isWanted = false;
        };
    }, [kind, datacenter]);
    return names?.kind === kind ? names.known : [];
}
