import type { JSX } from 'preact';
import { ApiError } from '../api/client';
import { missingRule } from '../text/missingRule';
import './FormError.css';

/** Shows a form's submission error next to its buttons. */
export function FormError({ error }: { error: unknown }): JSX.Element | null {
    if (error === undefined) {
        return null;
    }
    const text = error instanceof Error ? error.message : String(error);
    const rule = error instanceof ApiError && error.isDenied ? missingRule(text) : undefined;
    return (
        <div class="error" role="alert">
            <p class="text">{text}</p>
            {rule && (
                <>
                    <p>Your token’s policies are missing this rule:</p>
                    <pre class="text">{rule}</pre>
                </>
            )}
        </div>
    );
}
