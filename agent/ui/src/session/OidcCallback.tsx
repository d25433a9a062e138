import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { FormError } from '../part/FormError';
import { Empty } from '../part/Problem';
import { useSubmit } from '../part/useSubmit';
import { addressOf, navigate } from '../route/router';
import { settings } from '../settings';
import { CALLBACK_PATH, finishLogin, takePendingLogin } from './oidc';

/** Finishes an OIDC login and returns to the page that started it. */
export function OidcCallback(): JSX.Element {
    const [pending] = useState(takePendingLogin);
    const { run, error } = useSubmit();
    const returnTo = pending?.returnTo ?? addressOf(settings.datacenter, 'overview');
    useEffect(() => {
        const response = new URLSearchParams(window.location.search);
        // Keep the authorization code out of the browser history.
        navigate(CALLBACK_PATH, true);
        void run(() => finishLogin(pending, response)).then((isDone) => {
            if (isDone) {
                navigate(returnTo, true);
                pending?.hasOwnWindow && window.close();
            }
        });
    }, [pending, returnTo, run]);
    return (
        <main class="page">
            <Empty title={error === undefined ? 'Logging in…' : 'Login failed'}>
                {error !== undefined && (
                    <div class="stack">
                        <FormError error={error} />
                        <p>
                            <a href={returnTo}>Go back and try again</a>
                        </p>
                    </div>
                )}
            </Empty>
        </main>
    );
}
