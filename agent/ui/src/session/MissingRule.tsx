import type { JSX } from 'preact';
import { useExplanations } from '../api/explainAccess';
import { Copy } from '../part/Copy';
import type { Denial } from '../text/missingRule';
import './MissingRule.css';

/**
 * Suggests the rules that would grant the current token some permissions. Only the servers can choose them, because a
 * rule overrides the token's broader ones and can thus revoke a permission.
 */
export function MissingRule({ lacking }: { lacking: readonly Denial[] }): JSX.Element | null {
    const { value = [] } = useExplanations(lacking);
    const rules = value.flatMap(({ Missing }) => Missing || []).join('\n');
    return rules === '' ? null : (
        <div class="missing-rule">
            <p>To get access, your token needs a policy that contains:</p>
            <div class="row">
                <pre class="text">{rules}</pre>
                <Copy text={rules} what="rule" />
            </div>
        </div>
    );
}
