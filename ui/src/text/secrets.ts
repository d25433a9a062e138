/**
 * Guesses which values are secrets, so that they do not appear on a shared screen by accident. The servers omit search
 * excerpts by the same rules (`SecretValues.java`), and both are tested against `secrets.cases.txt`. Pure.
 */

export const MASK = '••••••••';

const WORD =
    '(?:passw(?:or)?d|passphrase|secret|token|credential' +
    '|(?:api|access|private|encryption|signing|license|master)[-_.]?key' +
    '|(?<![a-z])(?:pass|pwd|pw|encrypt)(?![a-z]))';

const NAME = new RegExp(`${WORD}|(?:^|\\.)key$`, 'i');
const FOLDER = /(?:^|\/)(?:secrets?|credentials?|passwords?|tokens?)\//i;
const VENDOR_TOKEN = /\b(?:AKIA|gh[pousr]_|glpat-|xox[abp]-|[sr]k_live_|hvs\.|eyJ)[\w-]{12}[\w.-]*/g;
const URL_PASSWORD = /(:\/\/[^\s:/@]{0,100}:)[^\s@]{1,200}@/g;

/** A secret field: its name, the separator, and a quoted string or the rest of the line. */
const FIELD = new RegExp(
    `(${WORD}[\\w.-]{0,40}[\\\\"']{0,2}[ \\t]{0,40})([:=>{][ \\t]*)("(?:[^"\\\\\\n]|\\\\.)*"(?!")|.*)`,
    'gi',
);

/** A field value that may continue on later lines: a block, a list, a heredoc or an unclosed string. */
const OPEN_ENDED = /^(?:$|[{[|><]|"""|'''|"[^"]*$|'[^']*$)|\\$/;

export function hasSecretName(key: string): boolean {
    return NAME.test(key.slice(key.lastIndexOf('/') + 1)) || FOLDER.test(key);
}

/** Returns the value with its secrets masked, or undefined if it does not seem to hold any. */
export function maskSecrets(key: string, value: string): string | undefined {
    if (hasSecretName(key) || /PRIVATE KEY/i.test(value)) {
        return value === '' ? undefined : MASK;
    }
    let isOpenEnded = false;
    const masked = value
        .replace(FIELD, (_, name: string, separator: string, secret: string) => {
            isOpenEnded ||= /^[>{]/.test(separator) || OPEN_ENDED.test(secret);
            return name + separator + (secret.startsWith('"') ? `"${MASK}"` : MASK);
        })
        .replace(URL_PASSWORD, `$1${MASK}@`)
        .replace(VENDOR_TOKEN, MASK);
    if (isOpenEnded) {
        return MASK;
    }
    return masked === value ? undefined : masked;
}

/** Returns the text to show for a search excerpt. Servers omit it for a secret, except for older versions. */
export function maskExcerpt(key: string, excerpt: string | undefined): string {
    return excerpt ? (maskSecrets(key, excerpt) ?? excerpt) : MASK;
}
