import { useEffect, useState } from 'preact/hooks';
import type { BindingRule, Role, Token } from '../../api/acl';
import { ApiError, read, withQuery } from '../../api/client';
import { useDatacenter } from '../../route/router';
import { compareTokens } from './tokenName';

/** The objects that depend on a policy or role. */
export interface Uses {
    readonly tokens: readonly Token[];
    readonly roles: readonly Role[];
    /** The binding rules that grant it at login. */
    readonly rules: readonly BindingRule[];
}

type Kind = 'policy' | 'role';

export async function usesOf(kind: Kind, id: string, name: string, dc: string): Promise<Uses> {
    const list = async <T>(path: string, query: Record<string, string>) =>
        (await read<readonly T[] | null>(withQuery(path, { ...query, dc }))).value ?? [];
    const [tokens, roles, rules] = await Promise.all([
        list<Token>('/v1/acl/tokens', { [kind]: id }),
        kind === 'policy' ? list<Role>('/v1/acl/roles', { policy: id }) : [],
        list<BindingRule>('/v1/acl/binding-rules', {}).catch(noLogins),
    ]);
    return {
        tokens: [...tokens].sort(compareTokens),
        roles,
        rules: rules.filter((rule) => rule.BindType === kind && rule.BindName === name),
    };
}

/** A datacenter without token replication has no logins, and its servers reject requests for binding rules. */
function noLogins(error: unknown): readonly BindingRule[] {
    if (error instanceof ApiError && error.message.includes('Token replication is required')) {
        return [];
    }
    throw error;
}

/** Loads the dependents once per version of a policy or role. Undefined until loaded. */
export function useUses(kind: Kind, object: Versioned | undefined): Uses | undefined {
    const datacenter = useDatacenter();
    const [uses, setUses] = useState<Uses | undefined>(undefined);
    const { ID = '', Name = '', ModifyIndex = 0 } = object ?? {};
    useEffect(() => {
        if (ModifyIndex > 0) {
            usesOf(kind, ID, Name, datacenter).then(setUses, () => setUses(undefined));
        }
    }, [kind, ID, Name, ModifyIndex, datacenter]);
    return uses;
}

interface Versioned {
    readonly ID: string;
    readonly Name: string;
    readonly ModifyIndex: number;
}

/** Describes the effect of a deletion. Servers unlink a deleted object without warning. */
export function lossText({ tokens, roles, rules }: Uses): string {
    const parts = [
        count(tokens.length, 'token'),
        count(roles.length, 'role'),
        rules.length > 0 ? `logins through ${count(rules.length, 'binding rule')}` : '',
    ].filter(Boolean);
    if (parts.length === 0) {
        return 'It is not in use.';
    }
    const all = parts.length === 1 ? parts[0] : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
    return `Its permissions will be revoked immediately from ${all}.`;
}

function count(number: number, name: string): string {
    return number === 0 ? '' : `${number.toLocaleString('en')} ${name}${number === 1 ? '' : 's'}`;
}
