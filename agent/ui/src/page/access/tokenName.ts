import type { Token } from '../../api/acl';

const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });

/** Sorts tokens by name in natural order, comparing numbers by value. */
export function compareTokens(a: Token, b: Token): number {
    return collator.compare(tokenName(a), tokenName(b)) || (a.AccessorID < b.AccessorID ? -1 : 1);
}

/** Who logged in, as history names them. Undefined for a token that no login created. */
export function loginName({ Identity, IdentityName }: Pick<Token, 'Identity' | 'IdentityName'>): string | undefined {
    return IdentityName ? `${IdentityName} (${Identity})` : Identity;
}

/** A token's display name. Users know tokens by holder or description, not by ID. */
export function tokenName(token: Pick<Token, 'Description' | 'AccessorID' | 'Identity' | 'IdentityName'>): string {
    return loginName(token) || token.Description || `Token ${token.AccessorID.slice(0, 8)}`;
}
