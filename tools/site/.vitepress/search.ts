import type { DefaultTheme } from 'vitepress';
import { summaries } from './navigation';
import { BASE } from './pages';
import { indexTerms, stem } from './words';

const SUMMARIES = summaries();

/** The index has no word positions. So that an error message is found as a whole, `ACL not found` adds `ACL_not_found`. */
function withPhrases(html: string): string {
    return html.replace(/<h\d.*|<code>([\w.-]+(?::? [\w.-]+)+)<\/code>/g, (match, phrase?: string) =>
        phrase === undefined ? match : `${match} ${phrase.replace(/:? -*/g, '_')} `,
    );
}

/** Adds the field `summary`: for the top of a page, the page's row in its index. */
function extractField(section: { id: string; titles: string[] }, field: string): string {
    if (field !== 'summary') {
        return section[field as 'id'];
    }
    const path = section.id.slice(BASE.length - 1);
    return SUMMARIES.get(section.titles.length === 0 ? path.replace(/(\.html)?#.*/, '') : path) ?? '';
}

/**
 * VitePress sends the functions under `miniSearch` to the browser as text. Those that a query calls, `tokenize` and all
 * of `searchOptions`, therefore cannot use anything outside them.
 */
export const search: DefaultTheme.LocalSearchOptions = {
    detailedView: true,
    // The specification describes Consul, and repeats most terms of the manual.
    _render: (source, env, md) => {
        const html = env.relativePath.startsWith('docs/internals/consul/') ? '' : md.render(source, env);
        return env.frontmatter?.search === false ? '' : withPhrases(html);
    },
    miniSearch: {
        options: {
            // VitePress passes `fields` on to MiniSearch, but its type omits the option.
            ...{ fields: ['title', 'titles', 'text', 'summary'] },
            extractField,
            // A name such as `limits.rpc_rate` or `force-leave` counts as a whole, by its segments and by its words.
            // A query or title also counts as a phrase, and "key/value" as `kv`.
            tokenize: (text) => {
                const names = text.match(/[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*/gu) ?? [];
                const phrase = names.length > 1 && names.length < 10 ? [names.join('_')] : [];
                return names
                    .flatMap((name) => [...new Set([name, ...name.split('.'), ...name.split(/[._-]/)])])
                    .concat(phrase, /key.value/i.test(text) ? ['kv'] : []);
            },
            processTerm: indexTerms,
        },
        searchOptions: {
            processTerm: stem,
            prefix: (term) => term.length > 3,
            fuzzy: (term) => (term.length > 5 ? 1 : false),
            weights: { prefix: 0.1, fuzzy: 0.2 },
            boost: { title: 4, titles: 2, text: 2, summary: 3 },
            boostTerm: (term) => (/[._-]/.test(term) ? 4 : 1),
            boostDocument: (id: string, term, section) => {
                // The first match applies. A setting's name leads to its definition.
                const weights: [RegExp, number][] = [
                    [/\/docs\/reference\/settings\./, term.includes('_') ? 4 : 0.7],
                    [/\/docs\/reference\//, 0.7],
                    [/\/docs\/(start|develop|operate|mesh|migrate)\/|\/overview\.html#quick-start$/, 1],
                ];
                const isPageTop = (section?.titles as string[] | undefined)?.length === 0;
                return (isPageTop ? 1.5 : 1) * (weights.find(([pages]) => pages.test(id))?.[1] ?? 0.25);
            },
        },
    },
};
