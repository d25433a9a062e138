import type { JSX } from 'preact';
import { ANONYMOUS, type Token } from '../../api/acl';
import { Copy } from '../../part/Copy';
import { Facts } from '../../part/Facts';
import { Visible } from '../../part/Visible';
import { Link } from '../../route/router';
import { clockTime, lengthOf } from '../../text/time';
import { Secret } from './Secret';

/** A token's immutable properties. */
export function TokenFacts({ token }: { token: Token }): JSX.Element {
    const accessor = (
        <span class="row">
            <code>{token.AccessorID}</code>
            <Copy text={token.AccessorID} what="accessor ID" />
        </span>
    );
    const left = token.ExpirationTime && Date.parse(token.ExpirationTime) - Date.now();
    return (
        <Facts
            facts={[
                ['Accessor ID', accessor],
                [
                    'Secret',
                    token.AccessorID === ANONYMOUS ? (
                        'None. This token applies to requests that have no token.'
                    ) : (
                        <Secret secret={token.SecretID} />
                    ),
                ],
                ['Scope', token.Local ? 'Local' : 'Global'],
                ['Created', clockTime(token.CreateTime)],
                [
                    'Origin',
                    token.AuthMethod ? (
                        <>
                            Login with{' '}
                            <Link to={`acls/auth-methods/${encodeURIComponent(token.AuthMethod)}`}>
                                {token.AuthMethod}
                            </Link>
                        </>
                    ) : undefined,
                ],
                ['Identity', token.Identity && <Visible text={token.Identity} />],
                [
                    'Expires',
                    token.ExpirationTime ? `${clockTime(token.ExpirationTime)}, in ${lengthOf(left || 0)}` : 'Never',
                ],
            ]}
        />
    );
}
