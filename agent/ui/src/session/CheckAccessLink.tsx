import type { JSX } from 'preact';
import { withQuery } from '../api/client';
import { Link } from '../route/router';
import { parseDenial } from '../text/missingRule';

/** Links from a permission error to the page that explains it. Hidden if the error does not name a permission. */
export function CheckAccessLink({ denial }: { denial: string }): JSX.Element | null {
    const denied = parseDenial(denial);
    if (denied === undefined) {
        return null;
    }
    const to = withQuery('acls/why', { resource: denied.resource, segment: denied.segment || undefined });
    return <Link to={to}>Explain this denial</Link>;
}
