import type { JSX } from 'preact';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { tokenName } from './tokenName';
import type { Uses } from './useUses';

/** The maximum number of tokens shown. The token list has the rest. */
const SHOWN = 50;

/** Lists the users of a policy or role. */
export function UsedBy({ uses, filter }: { uses: Uses; filter: string }): JSX.Element {
    const { tokens, roles, rules } = uses;
    const isUnused = tokens.length + roles.length + rules.length === 0;
    return (
        <section class="card access-facts stack">
            <h2>Used by</h2>
            {isUnused && <p class="soft">Not in use.</p>}
            <ul class="used-by">
                {roles.map((role) => (
                    <li key={role.ID}>
                        <span class="soft">Role</span>
                        <Link to={pathOf('acls', 'roles', role.ID)} class="text">
                            {role.Name}
                        </Link>
                    </li>
                ))}
                {rules.map((rule) => (
                    <li key={rule.ID}>
                        <span class="soft">Auth method</span>
                        <Link to={pathOf('acls', 'auth-methods', rule.AuthMethod)} class="text">
                            {rule.AuthMethod}
                        </Link>
                    </li>
                ))}
                {tokens.slice(0, SHOWN).map((token) => (
                    <li key={token.AccessorID}>
                        <span class="soft">Token</span>
                        <Link to={pathOf('acls', 'tokens', token.AccessorID)} class="text">
                            <Visible text={tokenName(token)} />
                        </Link>
                    </li>
                ))}
            </ul>
            {tokens.length > SHOWN && (
                <Link to={`acls/tokens?filter=${encodeURIComponent(filter)}`}>
                    View all {tokens.length.toLocaleString('en')} tokens
                </Link>
            )}
        </section>
    );
}
