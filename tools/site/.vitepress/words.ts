/**
 * Maps a word of the manual to other words that readers type for it. A section that contains the key is also found by
 * each of its synonyms, but not the reverse. One form of a word is enough, because both sides are stemmed.
 */
const SYNONYMS: Record<string, string[]> = {
    add: ['join'],
    automatic: ['auto'],
    backup: ['snapshot'],
    certificate: ['cert'],
    config: ['configuration'],
    configuration: ['config'],
    datacenter: ['dc', 'region'],
    delete: ['remove'],
    deny: ['block', 'forbid'],
    deregister: ['deregistration', 'unregister', 'remove'],
    downgrade: ['rollback'],
    kubernetes: ['k8s'],
    lock: ['mutex'],
    maintenance: ['drain'],
    migrate: ['switch', 'move'],
    postgresql: ['postgres'],
    registration: ['register'],
    remove: ['delete', 'decommission'],
    rollback: ['undo', 'revert'],
    snapshot: ['backup'],
    tls: ['ssl'],
    watch: ['notify', 'subscribe'],
};

/**
 * Returns a word's stem, which is the same for `rotate`, `rotating` and `rotation`, or null for a filler word.
 * Runs in the browser, so it cannot use anything outside itself.
 */
export function stem(word: string): string | null {
    const fillers = `a an the this that it its i me my we our you your how what which when where why do does did is are
        was be been can could should would will to of in on at as by for from with into about and or if there some
        another between want need please`;
    const lower = word.toLowerCase();
    if (fillers.split(/\s+/).includes(lower)) {
        return null;
    }
    const singular = lower === 'https' ? lower : lower.replace(/(?<=[a-z]{2}[^s])s$/, '');
    // A name such as `retry_join` keeps its ending. So does `setting`, which would otherwise match every `set`.
    if (/[._-]|^setting$/.test(singular)) {
        return singular;
    }
    return singular
        .replace(
            /(?<=[a-z]{3})(at(ed?|ing|ion)|(?<=[st])ion|(?<=new|mov)al|ment|(?<=ic)ally|ing|i?ed?|(?<![aeo])y)$/,
            '',
        )
        .replace(/(?<=[a-z]{2}([gmnpt]))\1$/, '');
}

const synonyms = new Map(Object.entries(SYNONYMS).map(([word, others]) => [stem(word), others.map(stem)]));

/** Returns the terms to index for a word. The word itself is included so that a half-typed query still matches it. */
export function indexTerms(word: string): string[] {
    const root = stem(word);
    const terms = root === null ? [] : [root, word.toLowerCase(), ...(synonyms.get(root) ?? [])];
    return [...new Set(terms)].filter((term) => term !== null);
}
