import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Token } from '../../api/acl';
import { ApiError, read, withQuery } from '../../api/client';
import { Fault } from '../../part/Fault';
import { Loading } from '../../part/Problem';
import { useDatacenter, useParameter } from '../../route/router';
import { useMay } from '../../session/useMay';
import { useSession } from '../../session/useSession';
import { AccessPage } from './AccessPage';
import { Answers } from './Answers';
import { type Explanation, explain, RESOURCES } from './explain';
import { LateField } from './LateField';
import { tokenName } from './tokenName';
import './Why.css';

/** Shows what a token can do with a resource, and which rule decides that. */
export function Why(): JSX.Element {
    const datacenter = useDatacenter();
    const own = useSession()?.accessor ?? '';
    const [id, setId] = useParameter('resource', 'key');
    const [segment, setSegment] = useParameter('segment');
    const [accessor, setAccessor] = useParameter('accessor');
    const [answer, setAnswer] = useState<readonly Explanation[] | unknown>(undefined);
    const tokens = useTokens();
    const resource = RESOURCES.find((each) => each.id === id) ?? RESOURCES[0];
    const isAsked = resource !== undefined && (resource.named === undefined || segment !== '');
    const asked = accessor === own ? '' : accessor;

    // biome-ignore lint/correctness/useExhaustiveDependencies: switching tokens changes the permissions
    useEffect(() => {
        let isWanted = true;
        setAnswer(undefined);
        if (isAsked) {
            const settle = (value: unknown) => isWanted && setAnswer(value);
            explain({ resource, segment, accessor: asked, datacenter }).then(settle, settle);
        }
        return () => {
            isWanted = false;
        };
    }, [resource, segment, asked, datacenter, isAsked, own]);

    const isOff = answer instanceof ApiError && answer.status === 401;
    const who = tokens.find((token) => token.AccessorID === accessor);
    return (
        <AccessPage tab="why" error={isOff ? answer : undefined}>
            <div class="card why-question">
                <LateField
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
                    <LateField name={resource.named} value={segment} placeholder="Full name" onChange={setSegment} />
                )}
            </div>
            {isAsked && answer === undefined && <Loading />}
            {answer instanceof Error && <Fault fault={answer} />}
            {Array.isArray(answer) && resource && <Answers levels={resource.levels} answers={answer} />}
        </AccessPage>
    );
}

/** The tokens to suggest. Empty without permission to list them. */
function useTokens(): readonly Token[] {
    const datacenter = useDatacenter();
    const isReadable = useMay('acl', 'read') === true;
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
