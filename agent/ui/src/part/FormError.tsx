import type { JSX } from 'preact';
import { ApiError } from '../api/client';
import { LoginButton } from '../session/LoginButton';
import { MissingRule } from '../session/MissingRule';
import { denialKind, parseDenial, TOKEN_LOST } from '../text/missingRule';
import './FormError.css';

/** Shows a form's submission error next to its buttons. */
export function FormError({ error }: { error: unknown }): JSX.Element | null {
    if (error === undefined) {
        return null;
    }
    const text = error instanceof Error ? error.message : String(error);
    const denied = error instanceof ApiError && error.isDenied ? parseDenial(text) : undefined;
    const isTokenLost = denialKind(text) === 'token-lost';
    return (
        <div class="error" role="alert">
            <p class="text">{isTokenLost ? TOKEN_LOST : text}</p>
            {denied && <MissingRule lacking={[denied]} />}
            {(denied || isTokenLost) && (
                <p>
                    <LoginButton isTokenLost={isTokenLost} />
                </p>
            )}
        </div>
    );
}
