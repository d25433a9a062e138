import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Token } from '../../api/acl';
import { ApiError, read, withQuery } from '../../api/client';
import { FormError } from '../../part/FormError';
import { Loading } from '../../part/Problem';
import { useDatacenter, useParameter } from '../../route/router';
import { usePermission } from '../../session/usePermission';
import { useSession } from '../../session/useSession';
import { AccessDecisions } from './AccessDecisions';
import { AccessPage } from './AccessPage';
import { DebouncedField } from './DebouncedField';
import { type Explanation, explain, RESOURCES } from './explain';
import { tokenName } from './tokenName';
import './CheckAccess.css';

/** Shows what a token can do with a resource, and which rule decides that. */
export function CheckAccess(): JSX.Element {
    const datacenter = useDatacenter();
    const own = useSession()?.accessor ?? '';
    const [id, setId] = useParameter('resource', 'key');
    const [segment, setSegment] = useParameter('segment');
    const [accessor, setAccessor] = useParameter('accessor');
    const [decision, setDecision] = useState<readonly Explanation[] | unknown>(undefined);
    const tokens = useTokens();
    const resource = RESOURCES.find((each) => each.id === id) ?? RESOURCES[0];
    const isComplete = resource !== undefined && (resource.named === undefined || segment !== '');
    const targetAccessor = accessor === own ? '' : accessor;

    // biome-ignore lint/correctness/useExhaustiveDependencies: switching tokens changes the permissions
    useEffect(() => {
        let isWanted = true;
        setDecision(undefined);
        if (isComplete) {
            const settle = (value: unknown) => isWanted && setDecision(value);
            explain({ resource, segment, accessor: targetAccessor, datacenter }).then(settle, settle);
        }
        return () => {
            isWanted = false;
        };
    }, [resource, segment, targetAccessor, datacenter, isComplete, own]);

    const isOff = decision instanceof ApiError && decision.status === 401;
    const who = tokens.find((token) => token.AccessorID === accessor);
    return (
        <AccessPage tab="why" error={isOff ? decision : undefined}>
            <div class="card access-query">
                <DebouncedField
                    name="Token"
                    value={accessor}
                    placeholder={own === '' ? 'Anonymous token' : 'Your token'}
                    options={tokens.map((token) => [token.AccessorID, tokenName(token)])}
                    hint={who ? tokenName(who) : 'An accessor ID. Leave empty to use your own token.'}
                    onChange={setAccessor}
                />
                <label class="field">
                    <span class="name">Resource</span>
                    <select class="input" value={resource?.id} onChange={(event) => setId(event.currentTarget.value)}>
                        {RESOURCES.map((each) => (
                            <option key={each.id} value={each.id}>
                                {each.name}
                            </option>
                        ))}
                    </select>
                </label>
                {resource?.named && (
                    <DebouncedField
                        name={resource.named}
                        value={segment}
                        placeholder="Full name"
                        onChange={setSegment}
                    />
                )}
            </div>
            {isComplete && decision === undefined && <Loading />}
            {decision instanceof Error && <FormError error={decision} />}
            {Array.isArray(decision) && resource && <AccessDecisions levels={resource.levels} decisions={decision} />}
        </AccessPage>
    );
}

/** The tokens to suggest. Empty without permission to list them. */
function useTokens(): readonly Token[] {
    const datacenter = useDatacenter();
    const isReadable = usePermission('acl', 'read') === true;
    const [tokens, setTokens] = useState<readonly Token[]>([]);
    useEffect(() => {
        if (isReadable) {
            read<readonly Token[]>(withQuery('/v1/acl/tokens', { dc: datacenter })).then(
                ({ value }) => setTokens(value),
                () => setTokens([]),
            );
        }
    }, [datacenter, isReadable]);
    return tokens;
}
