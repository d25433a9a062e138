import type { ComponentChildren, JSX } from 'preact';
import { denialKind, parseDenial } from '../text/missingRule';
import { CheckAccessLink } from './CheckAccessLink';
import { LoginButton } from './LoginButton';
import { openBootstrap } from './loginMode';
import { MissingRule } from './MissingRule';
import type { Permission } from './permissions';
import { useSession } from './useSession';

interface PermissionDeniedProps {
    /** The server's error. There is none if the server only omitted results. */
    readonly message?: string;
    /** The permissions that the omitted results need, if they are known. */
    readonly lacking?: readonly Permission[];
}

/** Explains why ACLs hide a page's content, and offers a remedy: a login, or the missing rule. */
export function PermissionDenied({ message = '', lacking = [] }: PermissionDeniedProps): JSX.Element {
    const session = useSession();
    const kind = denialKind(message);
    if (kind === 'no-tokens-yet') {
        return (
            <Denial title="ACLs are not bootstrapped yet">
                <p class="soft">Your token belongs to another cluster, or to this cluster before its data was reset.</p>
                <button type="button" class="button main" onClick={openBootstrap}>
                    Create bootstrap token
                </button>
            </Denial>
        );
    }
    if (session === null) {
        return (
            <Denial title="Log in to see this page">
                <p class="soft">This cluster uses ACLs, and you are not logged in.</p>
                <LoginButton />
            </Denial>
        );
    }
    if (kind === 'token-lost') {
        return (
            <Denial title="Your token is no longer valid">
                <p class="soft">It has expired or was deleted.</p>
                <LoginButton isTokenLost />
            </Denial>
        );
    }
    const denied = parseDenial(message);
    return (
        <Denial title={message ? 'Permission denied' : 'Nothing here is visible to your token'}>
            <p class="soft text">{message || 'Results include only the objects that your token can read.'}</p>
            <MissingRule lacking={denied ? [denied] : lacking} />
            <div class="row">
                <LoginButton />
                <CheckAccessLink denial={message} />
            </div>
        </Denial>
    );
}

function Denial({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
    return (
        <div class="empty card" role="alert">
            <h2>{title}</h2>
            {children}
        </div>
    );
}
