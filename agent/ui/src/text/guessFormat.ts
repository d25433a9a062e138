import type { Format } from './languages';

/** Guesses a value's format from the key's file extension, or else from the text. Pure. */

const ENDINGS: Readonly<Record<string, Format>> = {
    json: 'json',
    jsonc: 'jsonc',
    yaml: 'yaml',
    yml: 'yaml',
    hcl: 'hcl',
    tf: 'hcl',
    tfvars: 'hcl',
    nomad: 'hcl',
    toml: 'toml',
    xml: 'xml',
    html: 'xml',
    xsd: 'xml',
    sh: 'shell',
    bash: 'shell',
    env: 'shell',
    rb: 'ruby',
    py: 'python',
    ini: 'ini',
    cfg: 'ini',
    conf: 'ini',
    properties: 'ini',
    txt: 'text',
};

/** Line patterns that indicate a format. */
const SIGNS: readonly (readonly [Format, RegExp])[] = [
    ['hcl', /^\s*[\w-]+(?:\s+(?:"[^"]*"|[\w-]+))*\s*\{\s*$|^\s*\}\s*$/],
    ['toml', /^\s*(?:[\w-]+\.?)+\s+=\s+(?:["'[{\d-]|true\b|false\b)|^\s*\[\[[\w.-]+\]\]\s*$/],
    ['yaml', /^\s*(?:- +)*(?:"[^"]*"|[\w./-]+):(?:\s|$)|^\s*- \S|^---\s*$/],
    ['ini', /^\s*[\w.-]+(?:\[\w*\])?\s*[=:]|^\s*\[[^\]]+\]\s*$/],
];

const INTERPRETERS: readonly (readonly [Format, RegExp])[] = [
    ['python', /python/],
    ['ruby', /ruby/],
    ['shell', /sh\b/],
];

/** The number of lines to examine. */
const LINES = 60;

export function guessFormat(key: string, text: string): Format {
    const ending = /\.(\w+)$/.exec(key)?.[1]?.toLowerCase();
    return (ending && ENDINGS[ending]) || formatOfText(text);
}

function formatOfText(text: string): Format {
    const start = text
        .slice(0, 10_000)
        .replace(/^\ufeff/, '')
        .trimStart();
    if (start.startsWith('#!')) {
        const [line = ''] = start.split('\n', 1);
        return INTERPRETERS.find(([, name]) => name.test(line))?.[0] ?? 'text';
    }
    if (/^<(?:[?!]|\w[^<]*>)/.test(start)) {
        return 'xml';
    }
    if (
        /^(?:\{\s*(?:["}]|$)|\[\s*(?:["{\][]|-?\d|true\b|false\b|null\b|$))/.test(start) &&
        !/^\[\[?[\w.-]+\]/.test(start)
    ) {
        return 'json';
    }
    const lines = start.split('\n', LINES).filter((line) => !/^\s*(?:[#;].*|\/\/.*)?$/.test(line));
    // A single line such as `localhost: 80` is too ambiguous.
    if (lines.length < 2) {
        return 'text';
    }
    const counts = new Map<Format, number>();
    for (const line of lines) {
        const format = SIGNS.find(([, sign]) => sign.test(line))?.[0];
        if (format) {
            counts.set(format, (counts.get(format) ?? 0) + 1);
        }
    }
    const hasBlocks = (counts.get('hcl') ?? 0) > 1;
    const known = [...counts.values()].reduce((sum, count) => sum + count, 0);
    if (known < lines.length * 0.6) {
        return 'text';
    }
    if (hasBlocks) {
        return 'hcl';
    }
    return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? 'text';
}
