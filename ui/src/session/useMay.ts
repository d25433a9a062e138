import { useEffect, useState } from 'preact/hooks';
import { read, withQuery } from '../api/client';
import { useDatacenter } from '../route/router';
import { settings } from '../settings';
import { useSession } from './useSession';

/** Caches results briefly, because several components on a page check the same permission. */
const answers = new Map<string, Promise<boolean | undefined>>();
const KEPT = 3_000;

/**
 * Whether the current token has a permission, such as `key`, `write`, `app/colour`. Undefined until known. Pages use
 * this to hide or explain denied actions; the servers still enforce the permission.
 */
export function useMay(resource: string, access: string, segment = ''): boolean | undefined {
    const datacenter = useDatacenter();
    const accessor = useSession()?.accessor ?? '';
    const question = JSON.stringify([datacenter, accessor, resource, access, segment]);
    const [answer, setAnswer] = useState<{ question: string; may: boolean | undefined }>();
    useEffect(() => {
        let isWanted = true;
        void ask(question).then((may) => isWanted && setAnswer({ question, may }));
        return () => {
            isWanted = false;
        };
    }, [question]);
    return answer?.question === question ? answer.may : undefined;
}

function ask(question: string): Promise<boolean | undefined> {
    if (!settings.aclsEnabled) {
        return Promise.resolve(true);
    }
    const known = answers.get(question);
    if (known !== undefined) {
        return known;
    }
    const [dc, , Resource, Access, Segment] = JSON.parse(question) as string[];
    const answer = read<readonly { readonly Allow: boolean }[]>(withQuery('/v1/internal/acl/authorize', { dc }), {
        method: 'POST',
        body: [{ Resource, Access, Segment }],
    }).then(
        ({ value }) => value[0]?.Allow,
        () => undefined,
    );
    answers.set(question, answer);
    setTimeout(() => answers.delete(question), KEPT);
    return answer;
}
