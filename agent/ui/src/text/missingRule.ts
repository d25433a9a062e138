/** Matches server messages such as "… lacks permission 'key:write' on "app/colour"". */
const DENIAL = /lacks permission '([a-z-]+):([a-z-]+)'(?: on "((?:[^"\\]|\\.)*)")?/;

/** A permission that a server denied. */
export interface Denial {
    readonly resource: string;
    readonly access: string;
    /** The name within the resource. Empty if there is none or it applies to all names. */
    readonly segment: string;
}

/** Parses a permission error. Returns undefined if it does not name a permission. */
export function parseDenial(denial: string): Denial | undefined {
    const [, resource, access, name = ''] = DENIAL.exec(denial) ?? [];
    if (resource === undefined || access === undefined) {
        return undefined;
    }
    return { resource, access, segment: /^(?:all|any) /.test(name) ? '' : unquoted(name) };
}

function unquoted(name: string): string {
    try {
        return JSON.parse(`"${name}"`) as string;
    } catch {
        return name;
    }
}

/**
 * The reason for a denial: ACLs are disabled, ACLs are not bootstrapped, the token is no longer valid, or it lacks
 * permission.
 */
export type DenialKind = 'off' | 'no-tokens-yet' | 'token-lost' | 'denied';

/** Replaces the servers' "ACL not found". */
export const TOKEN_LOST = 'Your token is no longer valid. It has expired or was deleted.';

export function denialKind(message: string): DenialKind {
    // A client agent adds a prefix to the server's message.
    const text = message.replace(/^(?:rpc error making call: )+/, '');
    if (text.startsWith('ACL support disabled')) {
        return 'off';
    }
    if (text.startsWith('ACL system must be bootstrapped')) {
        return 'no-tokens-yet';
    }
    return text === 'ACL not found' ? 'token-lost' : 'denied';
}
