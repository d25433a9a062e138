/** Syntax highlighting rules for each value format. Pure. */

export type Kind = 'word' | 'name' | 'text' | 'number' | 'comment';

/** A token pattern and its kind. The first rule that matches at a position wins. */
export interface Rule {
    /** Must have no capture groups or flags. */
    readonly match: RegExp;
    /** Absent for plain text. */
    readonly kind?: Kind;
    /** The end pattern of a construct that can span lines. */
    readonly end?: RegExp;
    /** Continues until a line that contains only the word at the end of the match. */
    readonly isHeredoc?: true;
    /** Continues while lines are indented more than this one. */
    readonly isIndented?: true;
}

const NUMBER: Rule = {
    match: /(?<![\w.-])[-+]?(?:0x[\da-fA-F_]+|\d[\d_]*(?:\.\d+)?(?:[eE][-+]?\d+)?)(?![\w.:-])/,
    kind: 'number',
};
const DOUBLE: Rule = { match: /"(?:[^"\\]|\\.)*"?/, kind: 'text' };
const SINGLE: Rule = { match: /'(?:[^'\\]|\\.)*'?/, kind: 'text' };
const HASH: Rule = { match: /(?<!\S)#.*/, kind: 'comment' };
const HEREDOC: Rule = { match: /<<[-~]?["']?[A-Za-z_]\w*(?:["']|(?=\s|$))/, kind: 'text', isHeredoc: true };
const BLOCK_COMMENT: Rule = { match: /\/\*/, kind: 'comment', end: /\*\// };
const WORD: Rule = { match: /[\p{L}\d_]+/u };

function words(list: string): Rule {
    return { match: new RegExp(`(?<![\\w.$-])(?:${list.replaceAll(' ', '|')})(?![\\w-])`), kind: 'word' };
}

const JSON_RULES: readonly Rule[] = [
    { match: /"(?:[^"\\]|\\.)*"(?=\s*:)/, kind: 'name' },
    DOUBLE,
    NUMBER,
    words('true false null'),
    WORD,
];

const RULES = {
    text: [],
    json: JSON_RULES,
    jsonc: [{ match: /\/\/.*/, kind: 'comment' }, { match: /\/\*/, kind: 'comment', end: /\*\// }, ...JSON_RULES],
    yaml: [
        HASH,
        {
            match: /(?<=^\s*(?:- +)*)(?:"[^"]*"|'[^']*'|[^\s#'"{}[\],&*!|>%@`-][^#:]*?|<<)(?=\s*:(?:\s|$))/,
            kind: 'name',
        },
        { match: /(?<=[:-]\s+(?:[!&]\S+\s+)*)[|>][-+\d]*(?=\s*$)/, kind: 'text', isIndented: true },
        { match: /^(?:---|\.\.\.)(?=\s|$)/, kind: 'word' },
        { match: /(?<=(?:^|[\s[{,])\s*)[&*!][\w./!-]+/, kind: 'word' },
        { match: /(?<=(?:[:,[{-]|^)\s*)"(?:[^"\\]|\\.)*"?/, kind: 'text' },
        { match: /(?<=(?:[:,[{-]|^)\s*)'(?:[^']|'')*'?/, kind: 'text' },
        NUMBER,
        words('true false null yes no on off True False Null'),
        WORD,
    ],
    hcl: [
        BLOCK_COMMENT,
        { match: /(?:#|\/\/).*/, kind: 'comment' },
        HEREDOC,
        DOUBLE,
        NUMBER,
        words('true false null'),
        { match: /[\w-]+(?=\s*=(?!=))/, kind: 'name' },
        { match: /(?<=^\s*)[\w-]+(?=(?:\s+(?:"[^"]*"|[\w-]+))*\s*\{)/, kind: 'word' },
        WORD,
    ],
    toml: [
        HASH,
        { match: /"""/, kind: 'text', end: /"""/ },
        { match: /'''/, kind: 'text', end: /'''/ },
        { match: /(?<=^\s*)\[{1,2}[^\]]*\]{1,2}/, kind: 'word' },
        { match: /(?<=(?:^|[{,])\s*)(?:[\w.-]+|"[^"]*")(?=\s*=)/, kind: 'name' },
        DOUBLE,
        { match: /'[^']*'?/, kind: 'text' },
        { match: /\d{4}-\d\d-\d\d(?:[T ][\d:.]+(?:Z|[+-][\d:]+)?)?/, kind: 'number' },
        NUMBER,
        words('true false inf nan'),
        WORD,
    ],
    xml: [
        { match: /<!--/, kind: 'comment', end: /-->/ },
        { match: /<!\[CDATA\[/, kind: 'text', end: /\]\]>/ },
        { match: /<[/?!]?[\w:.-]*|(?<=<[^<>]*|^[^<>]*)[/?]?>/, kind: 'word' },
        { match: /(?<=(?:^|<)[^<>]*)[\w:.-]+(?==["'])/, kind: 'name' },
        { match: /(?<==)(?:"[^"]*"?|'[^']*'?)/, kind: 'text' },
        { match: /&[\w#]+;/, kind: 'number' },
        WORD,
    ],
    shell: [
        HASH,
        HEREDOC,
        { match: /"/, kind: 'text', end: /(?<!\\)(?:\\\\)*"/ },
        { match: /'/, kind: 'text', end: /'/ },
        { match: /\$\{[^}]*\}?|\$[\w?@#*!$]+/, kind: 'name' },
        { match: /(?<=(?:^|[\s;])(?:export|local|readonly)?\s*)\w+(?=\+?=)/, kind: 'name' },
        words(
            'if then elif else fi for in do done while until case esac function return local export readonly unset source exit set',
        ),
        NUMBER,
        WORD,
    ],
    ruby: [
        HASH,
        { match: /^=begin\b/, kind: 'comment', end: /^=end/ },
        HEREDOC,
        DOUBLE,
        SINGLE,
        { match: /(?<![\w:]):\w+[?!]?|\w+:(?=\s)/, kind: 'name' },
        { match: /@{1,2}\w+|\$\w+/, kind: 'name' },
        words(
            'alias and begin break case class def defined? do else elsif end ensure false for if in module next nil not or redo require require_relative rescue retry return self super then true undef unless until when while yield',
        ),
        NUMBER,
        WORD,
    ],
    python: [
        HASH,
        { match: /[bfruBFRU]{0,2}"""/, kind: 'text', end: /"""/ },
        { match: /[bfruBFRU]{0,2}'''/, kind: 'text', end: /'''/ },
        { match: /(?<!\w)[bfruBFRU]{1,2}(?=["'])/, kind: 'text' },
        DOUBLE,
        SINGLE,
        { match: /(?<=^\s*)@[\w.]+/, kind: 'name' },
        words(
            'and as assert async await break class continue def del elif else except False finally for from global if import in is lambda None nonlocal not or pass raise return True try while with yield',
        ),
        NUMBER,
        WORD,
    ],
    ini: [
        { match: /^\s*[#;!].*/, kind: 'comment' },
        { match: /^\s*\[[^\]]*\]/, kind: 'word' },
        { match: /^\s*(?:[^\s=:#;!]|\\.)(?:[^=:]|\\.)*?(?=\s*[=:])/, kind: 'name' },
        { match: /.+/ },
    ],
} as const satisfies Record<string, readonly Rule[]>;

export type Format = keyof typeof RULES;

export function rulesOf(format: Format): readonly Rule[] {
    return RULES[format];
}

/** The formats and their labels, in menu order. */
export const FORMATS: readonly (readonly [Format, string])[] = [
    ['text', 'Plain text'],
    ['json', 'JSON'],
    ['jsonc', 'JSONC'],
    ['yaml', 'YAML'],
    ['hcl', 'HCL'],
    ['toml', 'TOML'],
    ['xml', 'XML'],
    ['shell', 'Shell'],
    ['ruby', 'Ruby'],
    ['python', 'Python'],
    ['ini', 'INI, properties'],
];
