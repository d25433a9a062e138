import type { JSX } from 'preact';
import type { Explanation } from '../../api/explainAccess';
import { Action } from '../../part/Action';
import { Copy } from '../../part/Copy';
import { Icon } from '../../part/Icon';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { toWrite } from '../../session/permissions';

/** Shows whether each access level is allowed, with the deciding rule or the missing one. */
export function AccessDecisions({
    levels,
    decisions,
}: {
    levels: readonly string[];
    decisions: readonly Explanation[];
}): JSX.Element {
    return (
        <ul class="card decisions">
            {decisions.map((decision, index) => (
                <li key={levels[index]}>
                    <h2>{levels[index]}</h2>
                    <span class={decision.Allowed ? 'decision yes' : 'decision no'}>
                        <Icon name={decision.Allowed ? 'check' : 'close'} size={16} />
                        {decision.Allowed ? 'Allowed' : 'Denied'}
                    </span>
                    <DecisionReason decision={decision} />
                </li>
            ))}
        </ul>
    );
}

function DecisionReason({ decision }: { decision: Explanation }): JSX.Element {
    const { Reason, Policy, Rule, Missing } = decision;
    return (
        <div class="decision-reason">
            {Reason && <p class="text">{Reason}</p>}
            {Rule && <pre class="text">{Rule}</pre>}
            {Policy && (
                <p>
                    <Link to={pathOf('acls', 'policies', Policy)}>Policy {Policy}</Link>
                </p>
            )}
            {Missing && (
                <>
                    <p class="soft">To allow this, attach a policy with the following rule to the token:</p>
                    <div class="row">
                        <pre class="text">{Missing}</pre>
                        <Copy text={Missing} what="rule" />
                        <Action needs={toWrite('acl')} to={`acls/policies/create?rules=${encodeURIComponent(Missing)}`}>
                            Create a policy with this rule
                        </Action>
                    </div>
                </>
            )}
        </div>
    );
}
