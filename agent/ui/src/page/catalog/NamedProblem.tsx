import type { JSX } from 'preact';
import type { ApiError } from '../../api/client';
import { Empty, Problem } from '../../part/Problem';
import { visible } from '../../text/visible';

/** Shows the error for a request with a name in its path. Agents reject some names there without an explanation. */
export function NamedProblem({ error, name }: { error: ApiError; name: string }): JSX.Element {
    if (error.status !== 400 || visible(name) === name) {
        return <Problem error={error} />;
    }
    return (
        <Empty title="The agent rejected this name">
            The name contains non-printable characters. To allow them, set{' '}
            <code>disable_http_unprintable_char_filter = true</code> in the agent configuration.
        </Empty>
    );
}
