import type { JSX } from 'preact';
import type { Policy } from '../../api/acl';
import { RulesEditor } from '../../part/RulesEditor';
import { Datacenters } from './Datacenters';
import { NameFields } from './NameFields';
import { RulesHelp } from './RulesHelp';
import { RulesText } from './RulesText';

export type PolicyText = Pick<Policy, 'Name' | 'Description' | 'Rules' | 'Datacenters'>;

interface PolicyFieldsProps {
    readonly policy: PolicyText;
    readonly onChange: (part: Partial<PolicyText>) => void;
    /** Servers reject changes to the rules of the global management policy. */
    readonly hasFixedRules?: boolean;
}

export function PolicyFields({ policy, onChange, hasFixedRules = false }: PolicyFieldsProps): JSX.Element {
    return (
        <>
            <NameFields value={policy} onChange={onChange} />
            <div class="field">
                <span class="name">Rules</span>
                {hasFixedRules ? (
                    <RulesText text={policy.Rules.trim()} />
                ) : (
                    <>
                        <RulesEditor label="Rules" value={policy.Rules} onChange={(Rules) => onChange({ Rules })} />
                        <RulesHelp />
                    </>
                )}
            </div>
            {!hasFixedRules && (
                <Datacenters value={policy.Datacenters ?? []} onChange={(Datacenters) => onChange({ Datacenters })} />
            )}
        </>
    );
}
