import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Copy } from '../../part/Copy';

/** The placeholder that servers return to callers who may not see the secret. */
const HIDDEN = '<hidden>';

/** A token's secret, masked until clicked in case someone else can see the screen. */
export function Secret({ secret }: { secret: string }): JSX.Element {
    const [isShown, setShown] = useState(false);
    if (secret === HIDDEN) {
        return (
            <span class="soft">
                Hidden. Viewing it requires permission to edit tokens (<code>acl = "write"</code>).
            </span>
        );
    }
    return (
        <span class="row">
            <code>{isShown ? secret : '••••••••'}</code>
            <button type="button" class="button bare" onClick={() => setShown(!isShown)}>
                {isShown ? 'Hide' : 'Show'}
            </button>
            <Copy text={secret} what="secret" />
        </span>
    );
}

export function isReadable(secret: string): boolean {
    return secret !== HIDDEN;
}
