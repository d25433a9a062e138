import type { DefaultTheme } from 'vitepress';

/** The index has no word positions. So that an error message is found as a whole, `ACL not found` adds `ACL_not_found`. */
function withPhrases(html: string): string {
    return html.replace(/<h\d.*|<code>([\w.-]+(?::? [\w.-]+)+)<\/code>/g, (match, phrase?: string) =>
        phrase === undefined ? match : `${match} ${phrase.replace(/:? -*/g, '_')} `,
    );
}

/** VitePress sends the functions under `miniSearch` to the browser as text, so they cannot use anything outside them. */
export const search: DefaultTheme.LocalSearchOptions = {
    detailedView: true,
    // The specification describes Consul, and repeats most terms of the manual.
    _render: (source, env, md) => {
        const html = env.relativePath.startsWith('spec/') ? '' : md.render(source, env);
        return env.frontmatter?.search === false ? '' : withPhrases(html);
    },
    miniSearch: {
        options: {
            // A name such as `limits.rpc_rate` or `force-leave` counts as a whole, by its segments and by its words.
            // A query or title also counts as a phrase.
            tokenize: (text) => {
                const names = text.match(/[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*/gu) ?? [];
                const phrase = names.length > 1 && names.length < 10 ? [names.join('_')] : [];
                return names
                    .flatMap((name) => [...new Set([name, ...name.split('.'), ...name.split(/[._-]/)])])
                    .concat(phrase);
            },
            // Drops the filler words of a question, and a plural's ending.
            processTerm: (term) =>
                /^(a|an|the|how|what|which|when|where|do|does|i|my|to|of|in|on|is|are|can|for|with|and)$/i.test(term)
                    ? null
                    : term.toLowerCase().replace(/(?<=[a-z]{2}[^s])s$/, ''),
        },
        searchOptions: {
            prefix: (term) => term.length > 3,
            fuzzy: (term) => (term.length > 5 ? 1 : false),
            weights: { prefix: 0.1, fuzzy: 0.2 },
            boost: { title: 4, titles: 2, text: 2 },
            boostTerm: (term) => (/[._-]/.test(term) ? 4 : 1),
            boostDocument: (id: string, term, section) => {
                // The first match applies. A setting's name leads to its definition.
                const weights: [RegExp, number][] = [
                    [/\/docs\/reference\/settings\./, term.includes('_') ? 4 : 0.7],
                    [/\/docs\/(reference\/|operate\/upgrades\/\d)/, 0.7],
                    [/\/docs\/(start|develop|operate|mesh|migrate)\//, 1],
                ];
                const isPageTop = (section?.titles as string[] | undefined)?.length === 0;
                return (isPageTop ? 1.5 : 1) * (weights.find(([pages]) => pages.test(id))?.[1] ?? 0.25);
            },
        },
    },
};
