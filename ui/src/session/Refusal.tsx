import type { ComponentChildren, JSX } from 'preact';
import { Copy } from '../part/Copy';
import { missingRule, refusalKind } from '../text/missingRule';
import { openFirstToken, openLogin } from './Login';
import { useSession } from './useSession';
import { WhyLink } from './WhyLink';

/** Explains a permission error and offers a remedy: another token, or the missing rule. */
export function Refusal({ message }: { message: string }): JSX.Element {
    const session = useSession();
    const kind = refusalKind(message);
    if (kind === 'no-tokens-yet') {
        return (
            <Refused title="ACLs are not bootstrapped yet" button="Create bootstrap token" onClick={openFirstToken}>
                <p class="soft">Your token belongs to another cluster, or to this cluster before its data was reset.</p>
            </Refused>
        );
    }
    if (kind === 'token-lost') {
        return (
            <Refused title="Your token is no longer valid" button="Log in">
                <p class="soft">It has expired or was deleted.</p>
            </Refused>
        );
    }
    const rule = missingRule(message);
    return (
        <Refused title="Permission denied" button={session === null ? 'Log in' : 'Use another token'} about={message}>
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
        </Refused>
    );
}

interface RefusedProps {
    readonly title: string;
    /** The label of the login button. */
    readonly button: string;
    readonly onClick?: () => void;
    /** The server's message, if it can be explained further. */
    readonly about?: string;
    readonly children: ComponentChildren;
}

function Refused({ title, button, onClick = openLogin, about, children }: RefusedProps): JSX.Element {
    return (
        <div class="empty card" role="alert">
            <h2>{title}</h2>
            {children}
            <div class="row">
                <button type="button" class="button main" onClick={onClick}>
                    {button}
                </button>
                {about !== undefined && <WhyLink refusal={about} />}
            </div>
        </div>
    );
}
