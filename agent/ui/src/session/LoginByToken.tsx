import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Token } from '../api/acl';
import { ApiError, read, withQuery } from '../api/client';
import { FormError } from '../part/FormError';
import { useSubmit } from '../part/useSubmit';
import type { Session } from './token';

export interface LoginFormProps {
    readonly datacenter: string;
    readonly onEnter: (session: Session) => void;
    readonly children: ComponentChildren;
}

export function LoginByToken({ datacenter, onEnter, children }: LoginFormProps): JSX.Element {
    const [secret, setSecret] = useState('');
    const { run, error, isBusy } = useSubmit();
    const logIn = async () => {
        const own = await tokenOf(secret.trim(), datacenter);
        onEnter({ secret: secret.trim(), accessor: own.AccessorID, name: own.Description, byLogin: false });
    };
    return (
        <form
            class="stack"
            onSubmit={(event) => {
                event.preventDefault();
                void run(logIn);
            }}
        >
            {/* Password managers expect a username field. */}
            <input type="text" autocomplete="username" value="Praetor" readOnly hidden />
            <label class="field">
                <span class="name">Token secret</span>
                <input
                    class="input mono"
                    type="password"
                    autocomplete="current-password"
                    required
                    value={secret}
                    onInput={(event) => setSecret(event.currentTarget.value)}
                />
                <span class="hint">
                    The secret is shared with your other tabs of this UI, and never appears in a URL.
                </span>
            </label>
            {children}
            <FormError error={error} />
            <footer class="row dialog-foot">
                <button type="submit" class="button main" disabled={isBusy}>
                    Log in
                </button>
            </footer>
        </form>
    );
}

/** Looks up the token for a secret. */
async function tokenOf(secret: string, datacenter: string): Promise<Token> {
    try {
        return (await read<Token>(withQuery('/v1/acl/token/self', { dc: datacenter }), { token: secret })).value;
    } catch (error) {
        if (error instanceof ApiError && error.status === 403 && error.message.endsWith('ACL not found')) {
            throw new Error('No token matches this secret. The token may have expired or been deleted.');
        }
        throw error;
    }
}
