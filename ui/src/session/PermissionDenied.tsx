import type { ComponentChildren, JSX } from 'preact';
import { Copy } from '../part/Copy';
import { denialKind, missingRule } from '../text/missingRule';
import { CheckAccessLink } from './CheckAccessLink';
import { openBootstrap, openLogin } from './Login';
import { useSession } from './useSession';

/** Explains a permission error and offers a remedy: another token, or the missing rule. */
export function PermissionDenied({ message }: { message: string }): JSX.Element {
    const session = useSession();
    const kind = denialKind(message);
    if (kind === 'no-tokens-yet') {
        return (
            <Denial title="ACLs are not bootstrapped yet" button="Create bootstrap token" onClick={openBootstrap}>
                <p class="soft">Your token belongs to another cluster, or to this cluster before its data was reset.</p>
            </Denial>
        );
    }
    if (kind === 'token-lost') {
        return (
            <Denial title="Your token is no longer valid" button="Log in">
                <p class="soft">It has expired or was deleted.</p>
            </Denial>
        );
    }
    const rule = missingRule(message);
    return (
        <Denial title="Permission denied" button={session === null ? 'Log in' : 'Use another token'} about={message}>
            <p class="soft text">{message}</p>
            {rule && (
                <>
                    <p>To get access, add this rule to one of your token’s policies:</p>
                    <div class="row">
                        <pre class="text">{rule}</pre>
                        <Copy text={rule} what="rule" />
                    </div>
                </>
            )}
        </Denial>
    );
}

interface DenialProps {
    readonly title: string;
    /** The label of the login button. */
    readonly button: string;
    readonly onClick?: () => void;
    /** The server's message, if it can be explained further. */
    readonly about?: string;
    readonly children: ComponentChildren;
}

function Denial({ title, button, onClick = openLogin, about, children }: DenialProps): JSX.Element {
    return (
        <div class="empty card" role="alert">
            <h2>{title}</h2>
            {children}
            <div class="row">
                <button type="button" class="button main" onClick={onClick}>
                    {button}
                </button>
                {about !== undefined && <CheckAccessLink denial={about} />}
            </div>
        </div>
    );
}
