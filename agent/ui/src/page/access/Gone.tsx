import type { JSX } from 'preact';
import type { ApiError } from '../../api/client';
import { Empty, Problem } from '../../part/Problem';
import { denialKind } from '../../text/missingRule';
import { AccessOff } from './AccessOff';

/** Explains why an ACL object cannot be shown. */
export function Gone({ error, what }: { error: ApiError; what: string }): JSX.Element {
    if (denialKind(error.message) === 'off') {
        return <AccessOff />;
    }
    // Servers report a missing token as a permission error.
    if (error.status === 404 || error.message.includes('token does not exist')) {
        return <Empty title={`This ${what} does not exist`}>It may have been deleted.</Empty>;
    }
    return <Problem error={error} />;
}
