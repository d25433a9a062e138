import type { JSX } from 'preact';
import { LoginButton } from '../session/LoginButton';
import { MissingRule } from '../session/MissingRule';
import './Missing.css';

interface MissingProps {
    readonly resource: string;
    readonly access: string;
    readonly segment?: string;
    /** The denied action, such as "edit this token". */
    readonly what: string;
}

/** Explains which rule is missing for a denied action. */
export function Missing({ resource, access, segment = '', what }: MissingProps): JSX.Element {
    return (
        <div class="missing soft">
            <p>You do not have permission to {what}.</p>
            <MissingRule lacking={[{ resource, access, segment }]} />
            <LoginButton />
        </div>
    );
}
