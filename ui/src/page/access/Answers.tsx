import type { JSX } from 'preact';
import { Copy } from '../../part/Copy';
import { Icon } from '../../part/Icon';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { useMay } from '../../session/useMay';
import type { Explanation } from './explain';

/** Shows whether each access level is allowed, with the deciding rule or the missing one. */
export function Answers({
    levels,
    answers,
}: {
    levels: readonly string[];
    answers: readonly Explanation[];
}): JSX.Element {
    return (
        <ul class="card answers">
            {answers.map((answer, index) => (
                <li key={levels[index]}>
                    <h2>{levels[index]}</h2>
                    <span class={answer.Allowed ? 'answer yes' : 'answer no'}>
                        <Icon name={answer.Allowed ? 'check' : 'close'} size={16} />
                        {answer.Allowed ? 'Allowed' : 'Denied'}
                    </span>
                    <Because answer={answer} />
                </li>
            ))}
        </ul>
    );
}

function Because({ answer }: { answer: Explanation }): JSX.Element {
    const { Reason, Policy, Rule, Missing } = answer;
    const mayWrite = useMay('acl', 'write') === true;
    return (
        <div class="because">
            {Reason && <p class="text">{Reason}</p>}
            {Rule && <pre class="text">{Rule}</pre>}
            {Policy && (
                <p>
                    <Link to={pathOf('acls', 'policies', Policy)}>Policy {Policy}</Link>
                </p>
            )}
            {Missing && (
                <>
                    <p class="soft">To allow this, add the following rule to one of the token’s policies:</p>
                    <div class="row">
                        <pre class="text">{Missing}</pre>
                        <Copy text={Missing} what="rule" />
                        {mayWrite && (
                            <Link to={`acls/policies/create?rules=${encodeURIComponent(Missing)}`}>
                                Create a policy with this rule
                            </Link>
                        )}
                    </div>
                </>
            )}
        </div>
    );
}
