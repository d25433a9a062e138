import type { Token } from '../../api/acl';

const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });

/** Sorts tokens by name in natural order, comparing numbers by value. */
export function compareTokens(a: Token, b: Token): number {
    return collator.compare(tokenName(a), tokenName(b)) || (a.AccessorID < b.AccessorID ? -1 : 1);
}

/** A token's display name. Users know tokens by description, not by ID. */
export function tokenName(token: Pick<Token, 'Description' | 'AccessorID'>): string {
    return token.Description || `Token ${token.AccessorID.slice(0, 8)}`;
}
