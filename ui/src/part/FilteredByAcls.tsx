import type { JSX } from 'preact';
import { openLogin } from '../session/Login';
import { Empty } from './Problem';

/** The empty state for a list that can be empty only because ACLs filtered out every result. */
export function FilteredByAcls({ what, rule }: { what: string; rule: string }): JSX.Element {
    return (
        <Empty title={`No ${what} are visible to your token`}>
            <div class="stack">
                <p>
                    Results include only what your token can read. To see more, add a rule like this to one of its
                    policies:
                </p>
                <pre class="text">{rule}</pre>
                <p>
                    <button type="button" class="button main" onClick={openLogin}>
                        Use another token
                    </button>
                </p>
            </div>
        </Empty>
    );
}
