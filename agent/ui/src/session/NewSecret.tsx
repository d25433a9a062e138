import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Token } from '../api/acl';
import { copy } from '../part/Copy';
import { Dialog } from '../part/dialogs';
import { FormError } from '../part/FormError';
import { useSubmit } from '../part/useSubmit';

let show: ((token: Token) => void) | undefined;

/** Shows the secret of a newly created token. */
export function showSecret(token: Token): void {
    show?.(token);
}

/** Hosts the dialog for new secrets. Render it once. */
export function NewSecret(): JSX.Element | null {
    const [token, setToken] = useState<Token | undefined>(undefined);
    const [isCopied, setCopied] = useState(false);
    const { run, error } = useSubmit();
    useLayoutEffect(() => {
        show = (next) => {
            setCopied(false);
            setToken(next);
        };
        return () => {
            show = undefined;
        };
    }, []);
    if (token === undefined) {
        return null;
    }
    const close = () => setToken(undefined);
    return (
        <Dialog title="Token created" onClose={close} hasNoDraft>
            {token.Description && <p class="text">{token.Description}</p>}
            <label class="field">
                <span class="name">Secret</span>
                <input
                    class="input mono"
                    readOnly
                    value={token.SecretID}
                    onFocus={(event) => event.currentTarget.select()}
                />
                <span class="hint">
                    Applications send the secret with each request. Anyone who has it gets this token’s permissions.
                </span>
            </label>
            <FormError error={error} />
            <footer class="row dialog-foot">
                <button
                    type="button"
                    class="button main"
                    onClick={async () => setCopied(await run(() => copy(token.SecretID)))}
                >
                    {isCopied ? 'Copied' : 'Copy secret'}
                </button>
                <button type="button" class="button" onClick={close}>
                    Done
                </button>
            </footer>
        </Dialog>
    );
}
