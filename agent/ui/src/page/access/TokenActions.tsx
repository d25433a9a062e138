import type { JSX } from 'preact';
import { ANONYMOUS, type Token } from '../../api/acl';
import { read, withQuery } from '../../api/client';
import { Action } from '../../part/Action';
import { DeleteButton } from '../../part/DeleteButton';
import { attempt } from '../../part/notices';
import { Link, useDatacenter, useNavigate } from '../../route/router';
import { showSecret } from '../../session/NewSecret';
import { switchToken } from '../../session/ownToken';
import { toWrite } from '../../session/permissions';
import { useSession } from '../../session/useSession';
import { isReadable } from './Secret';
import { tokenName } from './tokenName';

interface TokenActionsProps {
    readonly token: Token;
    /** The token's API path. */
    readonly path: string;
}

/** Actions on a token other than editing. */
export function TokenActions({ token, path }: TokenActionsProps): JSX.Element {
    const own = useSession();
    const go = useNavigate();
    const datacenter = useDatacenter();
    const name = tokenName(token);
    const isOwn = own?.accessor === token.AccessorID;
    const copyToken = () =>
        attempt(async () => {
            const url = withQuery(`/v1/acl/token/${token.AccessorID}/clone`, { dc: datacenter });
            const { value } = await read<Token>(url, { method: 'PUT', body: { Description: `Copy of ${name}` } });
            go(`acls/tokens/${value.AccessorID}`);
            showSecret(value);
        });
    return (
        <>
            <Link to={`acls/why?accessor=${token.AccessorID}`} class="button">
                Check access
            </Link>
            {!isOwn && token.AccessorID !== ANONYMOUS && isReadable(token.SecretID) && (
                <button
                    type="button"
                    class="button"
                    onClick={() => switchToken({ secret: token.SecretID, accessor: token.AccessorID, name })}
                >
                    Use this token
                </button>
            )}
            {!token.AuthMethod && (
                <Action needs={toWrite('acl')} onClick={copyToken}>
                    Duplicate
                </Action>
            )}
            {!isOwn && token.AccessorID !== ANONYMOUS && (
                <DeleteButton
                    what="token"
                    name={name}
                    path={path}
                    back="acls/tokens"
                    warning={async () => 'Requests that use this token will be denied.'}
                />
            )}
        </>
    );
}
