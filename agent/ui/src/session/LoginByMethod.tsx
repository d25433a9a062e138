import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { AuthMethodStub, Token } from '../api/acl';
import { read, withQuery } from '../api/client';
import { FormError } from '../part/FormError';
import { useSubmit } from '../part/useSubmit';
import type { LoginFormProps } from './LoginByToken';
import { usePermission } from './usePermission';

/** Exchanges a JWT or another credential for a token through an auth method. */
export function LoginByMethod({ datacenter, onEnter, children }: LoginFormProps): JSX.Element {
    const methods = useMethods(datacenter);
    const [method, setMethod] = useState('');
    const [bearerToken, setBearerToken] = useState('');
    const { run, error, isBusy } = useSubmit();
    const logIn = async () => {
        const body = { AuthMethod: method, BearerToken: bearerToken.trim() };
        const { value } = await read<Token>(withQuery('/v1/acl/login', { dc: datacenter }), {
            method: 'POST',
            body,
            token: '',
        });
        onEnter({
            secret: value.SecretID,
            accessor: value.AccessorID,
            name: `${method} login`,
            byLogin: true,
            datacenter,
        });
    };
    return (
        <form
            class="stack"
            onSubmit={(event) => {
                event.preventDefault();
                void run(logIn);
            }}
        >
            <label class="field">
                <span class="name">Auth method</span>
                <input
                    class="input"
                    required
                    list="login-methods"
                    autocomplete="off"
                    spellcheck={false}
                    value={method}
                    onInput={(event) => setMethod(event.currentTarget.value)}
                />
                <datalist id="login-methods">
                    {methods.map((each) => (
                        <option key={each.Name} value={each.Name}>
                            {each.DisplayName || each.Description}
                        </option>
                    ))}
                </datalist>
                {methods.length === 0 && (
                    <span class="hint">Ask your cluster operator for the name of the auth method.</span>
                )}
            </label>
            <label class="field">
                <span class="name">Bearer token</span>
                <textarea
                    class="input mono"
                    required
                    rows={4}
                    spellcheck={false}
                    value={bearerToken}
                    onInput={(event) => setBearerToken(event.currentTarget.value)}
                />
                <span class="hint">A signed JWT or another credential that the auth method accepts.</span>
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

/** Loads the auth methods if the token can read them, which is rare before login. */
function useMethods(datacenter: string): readonly AuthMethodStub[] {
    const [methods, setMethods] = useState<readonly AuthMethodStub[]>([]);
    const isReadable = usePermission('acl', 'read') === true;
    useEffect(() => {
        if (isReadable) {
            read<readonly AuthMethodStub[]>(withQuery('/v1/acl/auth-methods', { dc: datacenter })).then(
                ({ value }) => setMethods(value ?? []),
                () => setMethods([]),
            );
        }
    }, [datacenter, isReadable]);
    return methods;
}
