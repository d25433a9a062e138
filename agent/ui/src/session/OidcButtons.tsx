import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type ApiError, isUnsupported, read, withQuery } from '../api/client';
import { FormError } from '../part/FormError';
import { useSubmit } from '../part/useSubmit';
import { Visible } from '../part/Visible';
import { labelOf, type OidcMethod, startLogin } from './oidc';

/** A login button for each OIDC auth method. */
export function OidcButtons({ datacenter, isKept }: { datacenter: string; isKept: boolean }): JSX.Element {
    const [methods, setMethods] = useState<readonly OidcMethod[]>([]);
    const [failure, setFailure] = useState<ApiError>();
    const { run, error, isBusy } = useSubmit();
    useEffect(() => {
        // The current token may have expired, so do not send it.
        read<readonly OidcMethod[]>(withQuery('/v1/praetor/oidc-methods', { dc: datacenter }), { token: '' }).then(
            ({ value }) => setMethods(value),
            (cause: ApiError) => setFailure(isUnsupported(cause) || cause.isDenied ? undefined : cause),
        );
    }, [datacenter]);
    return (
        <>
            {methods.map((method) => (
                <button
                    key={method.Name}
                    type="button"
                    class="button main"
                    disabled={isBusy}
                    onClick={() => void run(() => startLogin(method, datacenter, isKept))}
                >
                    <span class="cut">
                        Log in with <Visible text={labelOf(method)} />
                    </span>
                </button>
            ))}
            <FormError
                error={error ?? (failure && `Failed to load the single sign-on providers: ${failure.message}`)}
            />
        </>
    );
}
