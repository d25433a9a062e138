import { elementEnds, valueEnd } from './valueEnd';

/**
 * Guesses which values are secrets, so that they do not appear on a shared screen by accident. The servers omit search
 * excerpts by the same rules (`SecretValues.java`), and both are tested against `secrets.cases.txt`. Pure.
 */

export const MASK = '••••••••';

const WORD =
    '(?:passw(?:or)?d|passphrase|secret|token|credential|requirepass|masterauth' +
    '|(?:api|access|private|encryption|signing|license|master)[-_.]?key' +
    '|(?<![a-z])(?:pass|pwd|pw|encrypt)(?![a-z]))';

const NAME = new RegExp(`${WORD}|(?:^|\\.)key$`, 'i');
const FOLDER = /(?:^|\/)(?:secrets?|credentials?|passwords?|tokens?)\//i;
const VENDOR_TOKEN = /\b(?:AKIA|gh[pousr]_|glpat-|xox[abp]-|[sr]k_live_|hvs\.|eyJ)[\w-]{12}[\w.-]*/g;
const URL_PASSWORD = /(:\/\/[^\s:/@]{0,100}:)[^\s@]{1,200}@/g;
const GO_DSN_PASSWORD = /(\w:)[^\s"]{1,200}(?=@(?:tcp|unix)\()/g;
const REDIS_PASSWORD = /((?:requirepass|masterauth)["',]{0,2}[ \t]+)[^\s:=].*/gi;
const PRIVATE_KEY = /(BEGIN [\w ]{0,40}PRIVATE KEY[A-Z ]{0,10}-*).*?(?=-{4,5} ?END |$)/gs;

/** Follows a secret's name if the name is itself a value, as in `name="password" value=`. */
const VALUE_FIELD = `(?:\\s{1,200}\\w{1,20}="[^"]{0,100}"){0,3}?[,\\s]{1,200}["']?value["']?`;

/** A secret field, up to its value. */
const FIELD = new RegExp(
    `${WORD}[\\w.-]{0,40}[\\\\"']{0,2}(?:${VALUE_FIELD})?[ \\t]{0,40}(?:(?:=>|[:=])[ \\t]*|(>)|(?=\\{))`,
    'gi',
);

export function hasSecretName(key: string): boolean {
    return NAME.test(key.slice(key.lastIndexOf('/') + 1)) || FOLDER.test(key);
}

/** Returns the value with its secrets masked, or undefined if it does not seem to hold any. */
export function maskSecrets(key: string, value: string): string | undefined {
    if (hasSecretName(key)) {
        return value === '' ? undefined : MASK;
    }
    const masked = maskFields(value.replace(PRIVATE_KEY, `$1${MASK}`))
        .replace(URL_PASSWORD, `$1${MASK}@`)
        .replace(GO_DSN_PASSWORD, `$1${MASK}`)
        .replace(REDIS_PASSWORD, `$1${MASK}`)
        .replace(VENDOR_TOKEN, MASK);
    return masked === value ? undefined : masked;
}

function maskFields(text: string): string {
    const elementEnd = elementEnds(text);
    let masked = '';
    let end = 0;
    for (const field of text.matchAll(FIELD)) {
        const start = field.index + field[0].length;
        if (start > end) {
            masked += text.slice(end, start);
            end = (field[1] ? elementEnd(start) : undefined) ?? valueEnd(text, start);
            masked += maskValue(text.slice(start, end));
        }
    }
    return masked + text.slice(end);
}

/** Keeps the line numbers, and the names in a YAML section. */
function maskValue(value: string): string {
    if (/^(?:""|''|\{\}|\[\])$/.test(value)) {
        return value;
    }
    if (/^".*"$/.test(value)) {
        return `"${MASK}"`;
    }
    const kept = /^\r?\n/.test(value) ? /^\s*(?:- +)?(?:[\w.-]+:(?: +|$))?/ : /^\s*/;
    return value.replace(/.+/g, (line) => {
        const start = kept.exec(line)?.[0] ?? '';
        return start === line ? line : start + MASK;
    });
}

/** Returns the text to show for a search excerpt. Servers omit it for a secret, except for older versions. */
export function maskExcerpt(key: string, excerpt: string | undefined): string {
    return excerpt && !/PRIVATE KEY/i.test(excerpt) ? (maskSecrets(key, excerpt) ?? excerpt) : MASK;
}
