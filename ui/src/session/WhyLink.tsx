import type { JSX } from 'preact';
import { withQuery } from '../api/client';
import { Link } from '../route/router';
import { refusedBy, unescapeName } from '../text/missingRule';

/** Links from a permission error to the page that explains it. Hidden if the error does not name a permission. */
export function WhyLink({ refusal }: { refusal: string }): JSX.Element | null {
    const refused = refusedBy(refusal);
    if (refused === undefined) {
        return null;
    }
    const to = withQuery('acls/why', { resource: refused.resource, segment: unescapeName(refused.name) || undefined });
    return <Link to={to}>Explain this denial</Link>;
}
