import { useEffect, useState } from 'preact/hooks';
import type { BindingRule, Role, Token } from '../../api/acl';
import { ApiError, read, withQuery } from '../../api/client';
import { type Live, NOTHING } from '../../api/LiveRead';
import { useOptional } from '../../api/optional';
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

async function usesOf(kind: Kind, id: string, name: string, dc: string): Promise<Uses> {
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

/** Loads the dependents once per version of a policy or role. */
export function useUses(kind: Kind, object: Versioned | undefined): Uses | undefined {
    const datacenter = useDatacenter();
    const [uses, setUses] = useState<Live<Uses>>(NOTHING);
    const { ID = '', Name = '', ModifyIndex = 0 } = object ?? {};
    useEffect(() => {
        if (ModifyIndex > 0) {
            usesOf(kind, ID, Name, datacenter).then(
                (value) => setUses({ value, error: undefined }),
                (error) => setUses({ value: undefined, error }),
            );
        }
    }, [kind, ID, Name, ModifyIndex, datacenter]);
    return useOptional(uses);
}

interface Versioned {
    readonly ID: string;
    readonly Name: string;
    readonly ModifyIndex: number;
}

/** Describes the effect of a deletion, also through roles. Servers unlink a deleted object without warning. */
export async function lossText(kind: Kind, id: string, name: string, dc: string): Promise<string> {
    const direct = await usesOf(kind, id, name, dc);
    const all = [direct, ...(await Promise.all(direct.roles.map((role) => usesOf('role', role.ID, role.Name, dc))))];
    const tokens = new Set(all.flatMap((uses) => uses.tokens.map((token) => token.AccessorID)));
    const rules = all.flatMap((uses) => uses.rules);
    const parts = [
        count(tokens.size, 'token'),
        count(direct.roles.length, 'role'),
        rules.length > 0 ? `logins through ${count(rules.length, 'binding rule')}` : '',
    ].filter(Boolean);
    if (parts.length === 0) {
        return 'It is not in use.';
    }
    const users = parts.length === 1 ? parts[0] : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
    return `Its permissions will be revoked immediately from ${users}.`;
}

function count(number: number, name: string): string {
    return number === 0 ? '' : `${number.toLocaleString('en')} ${name}${number === 1 ? '' : 's'}`;
}
