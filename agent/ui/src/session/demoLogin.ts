import type { Token } from '../api/acl';
import { read, request } from '../api/client';
import { session, setSession } from './token';

/**
 * The login link of `praetor demo`. Its fragment, which browsers send neither to servers nor in a Referer, holds the
 * secret of a token. That token is replaced with a copy, so the secret in the terminal and in the browser's history works
 * only once. Both steps need `acl:write`, so nobody but an administrator could make a link that logs someone in.
 */
const FRAGMENT = /^#demo=([0-9a-f-]{36})$/;

/** Any other token is left alone. `DemoCluster` uses the same description. */
const LINK_TOKEN = 'demo login link';
const NAME = 'demo user';

/** Removes the secret from the address, and returns it. */
export function takeDemoSecret(): string | undefined {
    const secret = FRAGMENT.exec(window.location.hash)?.[1];
    if (secret !== undefined) {
        window.history.replaceState(null, '', window.location.pathname + window.location.search);
    }
    return secret;
}

/** Throws if the link does not work, unless this browser is already logged in. */
export async function logInToDemo(secret: string): Promise<void> {
    const link = await read<Token>('/v1/acl/token/self', { token: secret }).then(
        ({ value }) => value,
        () => undefined,
    );
    if (link?.Description !== LINK_TOKEN) {
        if (session() === null) {
            throw new Error('The demo’s link works only once. Log in with the token in the file that the demo names.');
        }
        return;
    }
    const path = `/v1/acl/token/${link.AccessorID}`;
    const copy = (await read<Token>(`${path}/clone`, { method: 'PUT', body: { Description: NAME }, token: secret }))
        .value;
    await request(path, { method: 'DELETE', token: copy.SecretID });
    // The login is kept, so that the link still leads to the demo after its tab was closed.
    setSession({ secret: copy.SecretID, accessor: copy.AccessorID, name: NAME, byLogin: false }, true);
}
